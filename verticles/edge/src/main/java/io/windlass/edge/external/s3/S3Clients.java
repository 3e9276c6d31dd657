package io.windlass.edge.external.s3;

import java.io.IOException;
import java.net.Authenticator;
import java.net.PasswordAuthentication;
import java.net.URI;
import java.time.Duration;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.http.urlconnection.ProxyConfiguration;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;

/** Configures the client library. */
final class S3Clients {
    private static final Duration CONNECT = Duration.ofSeconds(5);
    private static final Duration SILENCE = Duration.ofSeconds(20);

    /** Ends a write to a server that has stopped reading, which no socket option does. */
    private static final Duration ATTEMPT = Duration.ofSeconds(60);

    static {
        // The JDK sends no Basic login with CONNECT unless this is empty when its HTTP client is loaded.
        System.getProperties().putIfAbsent("jdk.http.auth.tunneling.disabledSchemes", "");
    }

    private S3Clients() {}

    static S3Client of(S3Settings settings) throws IOException {
        ProfileFile noProfile = ProfileFile.aggregator().build();
        S3ClientBuilder builder = S3Client.builder()
                .region(Region.of(settings.region()))
                .credentialsProvider(credentials(settings))
                // The mode "auto" of an environment variable would ask the metadata
                // service.
                .defaultsMode(DefaultsMode.STANDARD)
                .httpClientBuilder(http(settings))
                // Many stores refuse the trailing checksums and chunked bodies of Amazon.
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false)
                        .pathStyleAccessEnabled(settings.isPathStyle())
                        .profileFile(noProfile))
                .overrideConfiguration(all -> all.defaultProfileFile(noProfile).apiCallAttemptTimeout(ATTEMPT));
        settings.endpoint().ifPresent(builder::endpointOverride);
        return builder.build();
    }

    private static AwsCredentialsProvider credentials(S3Settings settings) {
        return settings.key().isEmpty()
                ? DefaultCredentialsProvider.builder().build()
                : StaticCredentialsProvider.create(login(settings));
    }

    private static AwsCredentials login(S3Settings settings) {
        return settings.token().isEmpty()
                ? AwsBasicCredentials.create(settings.key(), settings.secret())
                : AwsSessionCredentials.create(settings.key(), settings.secret(), settings.token());
    }

    private static UrlConnectionHttpClient.Builder http(S3Settings settings) throws IOException {
        ProxyConfiguration.Builder proxy =
                ProxyConfiguration.builder().useSystemPropertyValues(false).useEnvironmentVariablesValues(false);
        String host = settings.endpoint().map(URI::getHost).orElse("s3." + settings.region() + ".amazonaws.com");
        settings.egress().proxyFor(host).ifPresent(via -> {
            proxy.endpoint(URI.create("http://" + via.getHost() + ":" + via.getPort()));
            // Inside a tunnel, the library's header would show the login to the store.
            if (settings.endpoint()
                    .filter(uri -> "http".equals(uri.getScheme()))
                    .isPresent()) {
                proxy.username(via.getUsername()).password(via.getPassword());
            }
            if (via.getUsername() != null) {
                Authenticator.setDefault(
                        new ProxyLogin(via.getHost(), via.getPort(), via.getUsername(), via.getPassword()));
            }
        });
        UrlConnectionHttpClient.Builder http = UrlConnectionHttpClient.builder()
                .connectionTimeout(CONNECT)
                .socketTimeout(SILENCE)
                .proxyConfiguration(proxy.build());
        if (settings.egress().trust().isPresent()) {
            try {
                var trusted = settings.egress().trust().get().getTrustManagerFactory(null);
                http.tlsTrustManagersProvider(trusted::getTrustManagers);
            } catch (Exception e) {
                throw new IOException("outbound.authority cannot be used: " + e, e);
            }
        }
        return http;
    }

    /** Answers the challenge of one proxy. The library's own header does not reach the CONNECT of a tunnel. */
    private static final class ProxyLogin extends Authenticator {
        private final String host;
        private final int port;
        private final PasswordAuthentication login;

        ProxyLogin(String host, int port, String user, String password) {
            this.host = host;
            this.port = port;
            this.login = new PasswordAuthentication(user, password == null ? new char[0] : password.toCharArray());
        }

        @Override
        protected PasswordAuthentication getPasswordAuthentication() {
            boolean isOwn = getRequestorType() == RequestorType.PROXY
                    && host.equalsIgnoreCase(getRequestingHost())
                    && port == getRequestingPort();
            return isOwn ? login : null;
        }
    }
}
