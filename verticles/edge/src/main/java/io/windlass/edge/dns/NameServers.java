package io.windlass.edge.dns;

import io.netty.channel.AddressedEnvelope;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.nio.NioDatagramChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.dns.DefaultDnsQuestion;
import io.netty.handler.codec.dns.DnsRawRecord;
import io.netty.handler.codec.dns.DnsRecordType;
import io.netty.handler.codec.dns.DnsResponse;
import io.netty.handler.codec.dns.DnsResponseCode;
import io.netty.handler.codec.dns.DnsSection;
import io.netty.resolver.dns.DnsNameResolver;
import io.netty.resolver.dns.DnsNameResolverBuilder;
import io.netty.resolver.dns.DnsNameResolverChannelStrategy;
import io.netty.resolver.dns.DnsServerAddressStream;
import io.netty.resolver.dns.DnsServerAddressStreamProvider;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Asks the name servers of this host until one knows an answer; the one that answered last comes first. Netty's own
 * search takes the silence of a further server for the result, although an earlier one has answered.
 *
 * <p>Used on its event loop.
 */
final class NameServers {
    /** The default of resolv.conf(5). */
    private static final long TIMEOUT_MILLIS = 5_000;

    /** After this time the next server is asked too. */
    private static final long NEXT_MILLIS = 2_000;

    private static final int ROUNDS = 3;
    private static final int ALIASES_MAX = 8;

    /** Thousands of questions at once would overflow a name server's socket, and a dead name must hold no slot. */
    private static final long PAUSE_NANOS = 200_000;

    private final EventLoop loop;
    private final DnsServerAddressStreamProvider addresses;
    private final DnsNameResolver client;
    private Optional<InetSocketAddress> preferred = Optional.empty();
    private long nextNanos = System.nanoTime();

    NameServers(EventLoop loop, DnsServerAddressStreamProvider addresses) {
        this.loop = loop;
        this.addresses = addresses;
        this.client = new DnsNameResolverBuilder(loop)
                .datagramChannelType(NioDatagramChannel.class)
                // A new source port for each question makes forged answers hard (RFC 5452).
                .datagramChannelStrategy(DnsNameResolverChannelStrategy.ChannelPerResolution)
                .socketChannelType(NioSocketChannel.class)
                .nameServerProvider(addresses)
                .queryTimeoutMillis(TIMEOUT_MILLIS)
                .optResourceEnabled(false)
                .build();
    }

    /** The records of a name, also behind CNAMEs; none if it does not exist. Fails if no server can tell. */
    Future<List<ResourceRecord>> records(String name, DnsRecordType type) {
        long now = System.nanoTime();
        long waitNanos = Math.max(0, nextNanos - now);
        nextNanos = now + waitNanos + PAUSE_NANOS;
        return Future.<Void>future(due -> {
                    var _ = loop.schedule(() -> due.complete(), waitNanos, TimeUnit.NANOSECONDS);
                })
                .compose(due -> follow(name, type, ALIASES_MAX));
    }

    private Future<List<ResourceRecord>> follow(String name, DnsRecordType type, int aliasesLeft) {
        return ask(new DefaultDnsQuestion(name, type), inOrder(name), 0).compose(found -> {
            // A recursive server follows aliases itself, and adds what it finds.
            if (!found.records().isEmpty() || found.aliases().isEmpty() || aliasesLeft == 0) {
                return Future.succeededFuture(found.records());
            }
            return follow(found.aliases().get(found.aliases().size() - 1).target(), type, aliasesLeft - 1);
        });
    }

    private record AnswerSection(List<ResourceRecord> records, List<ResourceRecord> aliases) {}

    private List<InetSocketAddress> inOrder(String name) {
        DnsServerAddressStream stream = addresses.nameServerAddressStream(name);
        List<InetSocketAddress> all = new ArrayList<>();
        IntStream.range(0, stream.size()).forEach(index -> all.add(stream.next()));
        preferred.filter(all::remove).ifPresent(server -> all.add(0, server));
        return all;
    }

    private Future<AnswerSection> ask(DefaultDnsQuestion question, List<InetSocketAddress> servers, int attempt) {
        Future<AnswerSection> own = query(question, servers.get(attempt % servers.size()));
        if (attempt + 1 == ROUNDS * servers.size()) {
            return own;
        }
        Promise<Void> isNextDue = Promise.promise();
        var timer = loop.schedule(() -> isNextDue.tryComplete(), NEXT_MILLIS, TimeUnit.MILLISECONDS);
        own.onComplete(any -> timer.cancel(false)).onFailure(any -> isNextDue.tryComplete());
        Future<AnswerSection> later = isNextDue.future().compose(due -> ask(question, servers, attempt + 1));
        return Future.any(own, later).transform(any -> own.succeeded() ? own : later);
    }

    private Future<AnswerSection> query(DefaultDnsQuestion question, InetSocketAddress server) {
        Promise<AnswerSection> answer = Promise.promise();
        var query = client.query(server, question);
        var _ = query.addListener(ended -> {
            if (query.isSuccess()) {
                read(query.getNow(), question, answer);
            } else {
                answer.fail("no name server answers for " + question.name());
            }
        });
        return answer.future().onSuccess(any -> preferred = Optional.of(server));
    }

    private static void read(
            AddressedEnvelope<DnsResponse, InetSocketAddress> envelope,
            DefaultDnsQuestion question,
            Promise<AnswerSection> answer) {
        try {
            DnsResponse response = envelope.content();
            DnsResponseCode code = response.code();
            if (code.equals(DnsResponseCode.NOERROR) || code.equals(DnsResponseCode.NXDOMAIN)) {
                answer.complete(
                        new AnswerSection(ofType(response, question.type()), ofType(response, DnsRecordType.CNAME)));
            } else {
                answer.fail("the name server answers " + code + " for " + question.name());
            }
        } catch (RuntimeException malformed) {
            answer.tryFail("the name server's answer for " + question.name() + " is malformed");
        } finally {
            envelope.release();
        }
    }

    private static List<ResourceRecord> ofType(DnsResponse response, DnsRecordType type) {
        List<ResourceRecord> records = new ArrayList<>();
        for (int i = 0; i < response.count(DnsSection.ANSWER); i++) {
            if (response.recordAt(DnsSection.ANSWER, i) instanceof DnsRawRecord record
                    && record.type().equals(type)) {
                records.add(ResourceRecord.of(record));
            }
        }
        return records;
    }
}
