package io.windlass.edge.external.hazelcast;

import com.hazelcast.config.ClassFilter;
import com.hazelcast.config.Config;
import com.hazelcast.config.JavaSerializationFilterConfig;
import com.hazelcast.config.SerializerConfig;
import com.hazelcast.core.HazelcastException;
import com.hazelcast.nio.ObjectDataInput;
import com.hazelcast.nio.ObjectDataOutput;
import com.hazelcast.nio.serialization.StreamSerializer;
import com.hazelcast.spi.exception.RetryableException;
import com.hazelcast.spi.exception.RetryableHazelcastException;
import java.io.IOException;

/** Closes the ways in which a client of the port could have a member make an object of a class that it names. */
final class NoJavaObjects {
    private NoJavaObjects() {}

    static void in(Config config) {
        var none = new JavaSerializationFilterConfig().setBlacklist(new ClassFilter().addPrefixes(""));
        config.getSerializationConfig()
                .setJavaSerializationFilterConfig(none)
                .addSerializerConfig(
                        new SerializerConfig().setTypeClass(Throwable.class).setImplementation(new Failures()))
                .getCompactSerializationConfig()
                .setZeroConfigFilter(none);
        config.setClassLoader(new WithoutHolder());
    }

    /** Members would send each other their exceptions as Java objects. */
    private static final class Failures implements StreamSerializer<Throwable> {
        @Override
        public int getTypeId() {
            return 1;
        }

        @Override
        public void write(ObjectDataOutput out, Throwable failure) throws IOException {
            out.writeBoolean(failure instanceof RetryableException);
            out.writeString(failure.toString());
        }

        @Override
        public Throwable read(ObjectDataInput in) throws IOException {
            return in.readBoolean()
                    ? new RetryableHazelcastException(in.readString())
                    : new HazelcastException(in.readString());
        }
    }

    /** Hides the wrapper of Vert.x that calls the constructor of any class. */
    private static final class WithoutHolder extends ClassLoader {
        WithoutHolder() {
            super(NoJavaObjects.class.getClassLoader());
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            // Hazelcast would answer a ClassNotFoundException by asking another loader.
            if (name.equals("io.vertx.spi.cluster.hazelcast.impl.DataSerializableHolder")) {
                throw new SecurityException("the directory takes no Java objects");
            }
            return super.loadClass(name, resolve);
        }
    }
}
