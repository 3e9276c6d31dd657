package io.windlass.metrics.alerting.notify;

import io.windlass.kernel.effect.HttpOptions.Secret;
import io.windlass.kernel.effect.HttpOptions.Tls;
import io.windlass.kernel.effect.MailCall;
import io.windlass.kernel.effect.MailCall.Login;
import io.windlass.kernel.effect.MailCall.Security;
import io.windlass.metrics.config.HttpConfig;
import io.windlass.metrics.config.Section;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The members that {@code email_configs} share with the {@code smtp_} members of {@code global}.
 *
 * @param address {@code host:port}; empty for the node's relay
 * @param isImplicit whether TLS begins with the connection; empty if the port decides
 */
record Smarthost(
        String address,
        String from,
        String hello,
        Login login,
        boolean requiresTls,
        Optional<Boolean> isImplicit,
        Tls tls) {

    static final Smarthost NONE = new Smarthost("", "", "localhost", Login.NONE, true, Optional.empty(), Tls.USUAL);

    private static final Pattern ADDRESS =
            Pattern.compile("(?:\\[([\\p{XDigit}:.]{2,45})]|([\\w.-]{1,253})):([1-9]\\d{0,4})");

    private static final int PORT_MAX = 65_535;

    /** A copy with the members of {@code config}, whose names begin with {@code prefix}. */
    Smarthost with(Section config, String prefix) {
        String next = text(config, prefix + "smarthost", address);
        Matcher parts = ADDRESS.matcher(next);
        if (!next.isEmpty() && (!parts.matches() || Integer.parseInt(parts.group(3)) > PORT_MAX)) {
            throw config.invalid(prefix + "smarthost", "it has to be host:port");
        }
        String greeting = text(config, prefix + "hello", hello);
        if (!greeting.matches("[\\w.:\\[\\]-]{1,255}")) {
            throw config.invalid(prefix + "hello", "it has to be a host name");
        }
        String implicit = prefix + "force_implicit_tls";
        return new Smarthost(
                next,
                text(config, prefix + "from", from),
                greeting,
                new Login(
                        text(config, prefix + "auth_username", login.user()),
                        secret(config, prefix + "auth_password", login.password()),
                        secret(config, prefix + "auth_secret", login.secret()),
                        text(config, prefix + "auth_identity", login.identity())),
                config.flag(prefix + "require_tls", requiresTls),
                config.has(implicit) ? Optional.of(config.flag(implicit, false)) : isImplicit,
                config.has(prefix + "tls_config") ? HttpConfig.tls(config.section(prefix + "tls_config")) : tls);
    }

    private static String text(Section config, String name, String inherited) {
        return config.text(name).filter(text -> !text.isEmpty()).orElse(inherited);
    }

    private static Secret secret(Section config, String name, Secret inherited) {
        Secret own = HttpConfig.secret(config, name);
        return own.isEmpty() ? inherited : own;
    }

    /** Empty for the node's relay. */
    Optional<MailCall.Relay> relay() {
        Matcher parts = ADDRESS.matcher(address);
        if (!parts.matches()) {
            return Optional.empty();
        }
        String host = parts.group(1) == null ? parts.group(2) : parts.group(1);
        int port = Integer.parseInt(parts.group(3));
        Security upgrade = requiresTls ? Security.STARTTLS : Security.OPPORTUNISTIC;
        Security security = isImplicit.orElse(port == MailCall.IMPLICIT_TLS_PORT) ? Security.IMPLICIT : upgrade;
        return Optional.of(new MailCall.Relay(host, port, security, tls, hello, login));
    }
}
