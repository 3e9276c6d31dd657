package io.windlass.edge.external.s3;

import io.windlass.kernel.ports.ObjectStore;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Object;
import software.amazon.awssdk.utils.Md5Utils;

/** The objects below a prefix of a bucket. The library tries each call three times. */
public final class S3Store implements ObjectStore {
    private final S3Client client;
    private final S3Place place;

    private S3Store(S3Client client, S3Place place) {
        this.client = client;
        this.place = place;
    }

    /** Loads the library; sends nothing yet. */
    public static ObjectStore open(S3Settings settings, S3Place place) throws IOException {
        return new S3Store(S3Clients.of(settings), place);
    }

    @Override
    public String place() {
        return place.toString();
    }

    /** The store refuses a body that does not match its Content-MD5. */
    @Override
    public void put(String key, byte[] content) throws IOException {
        try {
            client.putObject(
                    put -> put.bucket(place.bucket())
                            .key(place.prefix() + key)
                            .contentMD5(Md5Utils.md5AsBase64(content)),
                    RequestBody.fromContentProvider(
                            () -> new ByteArrayInputStream(content), content.length, "application/octet-stream"));
        } catch (SdkException | UncheckedIOException e) {
            throw failure("write", e);
        }
    }

    @Override
    public Optional<byte[]> get(String key) throws IOException {
        try {
            return Optional.of(
                    client.getObjectAsBytes(get -> get.bucket(place.bucket()).key(place.prefix() + key))
                            .asByteArrayUnsafe());
        } catch (NoSuchKeyException missing) {
            return Optional.empty();
        } catch (SdkException | UncheckedIOException e) {
            throw failure("read", e);
        }
    }

    @Override
    public void list(String folder, Consumer<Listed> receiver) throws IOException {
        String prefix = place.prefix() + folder + "/";
        try {
            for (S3Object object : client.listObjectsV2Paginator(
                            list -> list.bucket(place.bucket()).prefix(prefix))
                    .contents()) {
                String key = object.key().substring(place.prefix().length());
                // Some tools make an empty object for each folder.
                if (!key.endsWith("/")) {
                    receiver.accept(new Listed(key, object.lastModified().toEpochMilli()));
                }
            }
        } catch (SdkException | UncheckedIOException e) {
            throw failure("listing", e);
        }
    }

    @Override
    public void delete(String key) throws IOException {
        try {
            client.deleteObject(delete -> delete.bucket(place.bucket()).key(place.prefix() + key));
        } catch (NoSuchKeyException gone) {
            // Amazon answers 204 for a missing key, and some other stores 404.
        } catch (SdkException | UncheckedIOException e) {
            throw failure("deletion", e);
        }
    }

    private IOException failure(String call, RuntimeException problem) {
        String store = "the object store " + place;
        if (problem instanceof S3Exception refusal && refusal.awsErrorDetails() != null) {
            String code = Objects.toString(refusal.awsErrorDetails().errorCode(), "no error code");
            return new IOException(
                    store + " has refused a " + call + " with " + refusal.statusCode() + " " + code + advice(code),
                    problem);
        }
        Throwable cause = problem.getCause() == null ? problem : problem.getCause();
        return new IOException(store + " cannot be reached (" + cause + ")", problem);
    }

    private static String advice(String code) {
        return switch (code) {
            case "NoSuchBucket" -> " (create the bucket)";
            case "InvalidAccessKeyId", "SignatureDoesNotMatch", "AccessDenied", "ExpiredToken" ->
                " (check s3.key, s3.secret and their rights, or those of the role)";
            case "PermanentRedirect", "AuthorizationHeaderMalformed" -> " (check s3.region)";
            case "RequestTimeTooSkewed" -> " (check the clock of this machine)";
            default -> "";
        };
    }
}
