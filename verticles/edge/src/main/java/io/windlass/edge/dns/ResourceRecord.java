package io.windlass.edge.dns;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.handler.codec.dns.DefaultDnsRecordDecoder;
import io.netty.handler.codec.dns.DnsRawRecord;
import io.netty.handler.codec.dns.DnsRecordType;
import io.netty.util.NetUtil;

/**
 * The data of a DNS record.
 *
 * @param target the address of an A or AAAA record; else the host that it names, without the last dot
 * @param port of an SRV record; else 0
 */
public record ResourceRecord(String target, int port) {
    /** Reads a record of the type A, AAAA, SRV (RFC 2782), MX, NS or CNAME (RFC 1035). */
    static ResourceRecord of(DnsRawRecord record) {
        ByteBuf data = record.content().duplicate();
        DnsRecordType type = record.type();
        if (type.equals(DnsRecordType.A) || type.equals(DnsRecordType.AAAA)) {
            return new ResourceRecord(NetUtil.bytesToIpAddress(ByteBufUtil.getBytes(data)), 0);
        }
        // Priority and weight are of no use to a caller that takes all records.
        int port =
                type.equals(DnsRecordType.SRV) ? data.skipBytes(2 * Short.BYTES).readUnsignedShort() : 0;
        data.skipBytes(type.equals(DnsRecordType.MX) ? Short.BYTES : 0);
        return new ResourceRecord(DefaultDnsRecordDecoder.decodeName(data).replaceFirst("\\.$", ""), port);
    }
}
