package dev.stationmaster.gateway.management;

import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.api.BucketEndpoints;
import dev.stationmaster.gateway.broker.BrokerException;
import dev.stationmaster.gateway.bucket.BucketKey;
import dev.stationmaster.gateway.bucket.BucketStream;
import dev.stationmaster.gateway.bucket.Buckets;
import dev.stationmaster.gateway.bucket.KeyFilter;
import dev.stationmaster.gateway.bucket.KeyListing;
import dev.stationmaster.gateway.bucket.ObjectContentReader;
import dev.stationmaster.gateway.bucket.ObjectContentWriter;
import dev.stationmaster.gateway.bucket.ObjectIndex;
import dev.stationmaster.gateway.contract.BucketKind;
import dev.stationmaster.gateway.contract.DoneView;
import dev.stationmaster.gateway.http.Response;
import java.io.IOException;
import java.io.OutputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Serves [BucketEndpoints].
public final class BucketRoutes {
    private static final Logger log = LoggerFactory.getLogger(BucketRoutes.class);

    private final Buckets buckets;

    public BucketRoutes(Buckets buckets) {
        this.buckets = buckets;
    }

    public void addTo(ApiRouter router) {
        router.add(BucketEndpoints.LIST, request -> buckets.list(request.rights()));
        addKeyValueRoutes(router);
        addObjectRoutes(router);
    }

    private void addKeyValueRoutes(ApiRouter router) {
        router.add(BucketEndpoints.CREATE_KV, request -> buckets.create(BucketKind.KEY_VALUE, request.body()));
        router.add(BucketEndpoints.GET_KV, request -> keyValue(request).view());
        router.add(
                BucketEndpoints.LIST_KEYS,
                request -> new KeyListing(keyValue(request), filter(request))
                        .page(
                                BucketEndpoints.BEFORE.of(request),
                                BucketEndpoints.LIMIT.countOf(request),
                                Boolean.parseBoolean(BucketEndpoints.DELETED.of(request))));
        router.add(
                BucketEndpoints.LIST_CHANGES,
                request -> new KeyListing(keyValue(request), filter(request))
                        .changes(BucketEndpoints.AFTER_REVISION.of(request)));
        router.add(BucketEndpoints.GET_KEY, request -> key(request).get(BucketEndpoints.REVISION.of(request)));
        router.add(BucketEndpoints.GET_HISTORY, request -> key(request).history());
        router.add(BucketEndpoints.PUT_KEY, request -> key(request).put(request.body()));
        router.add(BucketEndpoints.DELETE_KEY, request -> key(request).delete(expectedRevision(request)));
        router.add(BucketEndpoints.PURGE_KEY, request -> key(request).purge(expectedRevision(request)));
    }

    private void addObjectRoutes(ApiRouter router) {
        router.add(BucketEndpoints.CREATE_STORE, request -> buckets.create(BucketKind.OBJECT_STORE, request.body()));
        router.add(BucketEndpoints.GET_STORE, request -> store(request).view());
        router.add(
                BucketEndpoints.LIST_OBJECTS,
                request -> new ObjectIndex(store(request))
                        .page(
                                BucketEndpoints.OBJECT_FILTER.of(request),
                                BucketEndpoints.AFTER_NAME.of(request),
                                BucketEndpoints.LIMIT.countOf(request)));
        router.add(BucketEndpoints.GET_OBJECT, request -> reader(request).view());
        router.addRaw(BucketEndpoints.DOWNLOAD, this::download);
        router.addUpload(BucketEndpoints.UPLOAD, this::upload);
        router.add(BucketEndpoints.DELETE_OBJECT, request -> {
            writer(request).delete(expectedRevision(request));
            return DoneView.OK;
        });
    }

    private Response download(ApiRequest<Void> request) {
        ObjectContentReader reader = reader(request);
        reader.requireRevision(expectedRevision(request));
        return Response.stream(200, BucketEndpoints.BYTES, out -> copy(reader, out))
                .with("Content-Disposition", "attachment");
    }

    /// The status has been sent, so a failure can only close the connection. The log quotes the object's name.
    private static void copy(ObjectContentReader reader, OutputStream out) throws IOException {
        try {
            reader.copyTo(out);
        } catch (Refusal | BrokerException e) {
            log.warn("Failed to send an object: {}", Json.mapper().writeValueAsString(e.getMessage()));
            throw new IOException(e);
        }
    }

    private Response upload(ApiRequest<String> request) throws IOException {
        ObjectContentWriter writer = writer(request);
        if (!Boolean.parseBoolean(BucketEndpoints.REPLACE.of(request))) {
            writer.requireAbsent();
        }
        return Response.json(200, Json.bytes(writer.put(request.http().stream(), BucketEndpoints.DIGEST.of(request))));
    }

    private BucketStream keyValue(ApiRequest<?> request) {
        return buckets.open(BucketKind.KEY_VALUE, request.pathValue("bucket"));
    }

    private BucketKey key(ApiRequest<?> request) {
        return new BucketKey(keyValue(request), request.pathValue("key"));
    }

    private BucketStream store(ApiRequest<?> request) {
        return buckets.open(BucketKind.OBJECT_STORE, request.pathValue("bucket"));
    }

    private ObjectContentReader reader(ApiRequest<?> request) {
        return ObjectContentReader.open(buckets, store(request), BucketEndpoints.OBJECT.of(request), request.rights());
    }

    private ObjectContentWriter writer(ApiRequest<?> request) {
        return ObjectContentWriter.open(store(request), BucketEndpoints.OBJECT.of(request));
    }

    private static KeyFilter filter(ApiRequest<?> request) {
        return KeyFilter.of(BucketEndpoints.KEY_FILTER.of(request));
    }

    private static long expectedRevision(ApiRequest<?> request) {
        return BucketEndpoints.EXPECTED_REVISION.of(request);
    }
}
