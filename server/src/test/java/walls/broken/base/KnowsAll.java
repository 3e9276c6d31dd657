package walls.broken.base;

import com.google.re2j.Pattern;
import com.hazelcast.core.HazelcastInstance;
import io.airlift.compress.snappy.SnappyDecompressor;
import io.microraft.RaftNode;
import io.netty.buffer.ByteBuf;
import io.vertx.core.Vertx;
import net.openhft.chronicle.bytes.Bytes;
import org.commonmark.parser.Parser;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import walls.broken.kernel.KnowsTheEdge;

/** Base that knows a higher layer, whence a cycle of packages, and libraries out of place. */
public record KnowsAll(
        KnowsTheEdge kernel,
        RaftNode raft,
        Vertx vertx,
        ByteBuf netty,
        Bytes<?> chronicle,
        HazelcastInstance hazelcast,
        Parser markdown,
        SnappyDecompressor snappy,
        AwsCredentials s3,
        Pattern regex) {}
