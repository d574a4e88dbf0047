package dev.stationmaster.desktop.link;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.stationmaster.gateway.api.BucketEndpoints;
import dev.stationmaster.gateway.api.StationEndpoints;
import dev.stationmaster.gateway.contract.BucketKind;
import dev.stationmaster.gateway.contract.BucketRequest;
import dev.stationmaster.gateway.contract.BucketsView;
import dev.stationmaster.gateway.contract.KeyChangesView;
import dev.stationmaster.gateway.contract.KeyRevision;
import dev.stationmaster.gateway.contract.KeyUpdate;
import dev.stationmaster.gateway.contract.KeysView;
import dev.stationmaster.gateway.contract.ObjectsView;
import dev.stationmaster.gateway.endpoint.ApiCall;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpRequest;

/// A [BucketLink] to the management API.
public record HttpBucketLink(ApiClient api) implements BucketLink {
    @Override
    public BucketsView list() {
        return api.send(BucketEndpoints.LIST.call());
    }

    @Override
    public BucketsView.Bucket get(BucketKind kind, String name) {
        return api.send((kind == BucketKind.KEY_VALUE ? BucketEndpoints.GET_KV : BucketEndpoints.GET_STORE).call(name));
    }

    @Override
    public BucketsView.Bucket create(BucketKind kind, BucketRequest request) {
        return api.send((kind == BucketKind.KEY_VALUE ? BucketEndpoints.CREATE_KV : BucketEndpoints.CREATE_STORE)
                .call()
                .body(request));
    }

    @Override
    public void remove(BucketKind kind, String name) {
        api.execute(StationEndpoints.DELETE.call(kind.station(name)));
    }

    @Override
    public KeysView keys(String bucket, String filter, boolean includesDeleted, long before) {
        return api.send(BucketEndpoints.LIST_KEYS
                .call(bucket)
                .queryIfSet(BucketEndpoints.KEY_FILTER, filter)
                .query(BucketEndpoints.DELETED, includesDeleted)
                .query(BucketEndpoints.BEFORE, before));
    }

    @Override
    public KeyChangesView changes(String bucket, String filter, long afterRevision) {
        return api.send(BucketEndpoints.LIST_CHANGES
                .call(bucket)
                .queryIfSet(BucketEndpoints.KEY_FILTER, filter)
                .query(BucketEndpoints.AFTER_REVISION, afterRevision));
    }

    @Override
    public KeyRevision.History history(String bucket, String key) {
        return api.send(BucketEndpoints.GET_HISTORY.call(bucket, key));
    }

    @Override
    public KeyRevision value(String bucket, String key, long revision) {
        return api.send(BucketEndpoints.GET_KEY.call(bucket, key).query(BucketEndpoints.REVISION, revision));
    }

    @Override
    public KeyUpdate.Result put(String bucket, String key, KeyUpdate update) {
        return api.send(BucketEndpoints.PUT_KEY.call(bucket, key).body(update));
    }

    @Override
    public KeyUpdate.Result deleteKey(String bucket, String key, long expectedRevision) {
        return api.send(BucketEndpoints.DELETE_KEY
                .call(bucket, key)
                .query(BucketEndpoints.EXPECTED_REVISION, expectedRevision));
    }

    @Override
    public KeyUpdate.Result purgeKey(String bucket, String key, long expectedRevision) {
        return api.send(
                BucketEndpoints.PURGE_KEY.call(bucket, key).query(BucketEndpoints.EXPECTED_REVISION, expectedRevision));
    }

    @Override
    public ObjectsView objects(String store, String filter, String after) {
        return api.send(BucketEndpoints.LIST_OBJECTS
                .call(store)
                .queryIfSet(BucketEndpoints.OBJECT_FILTER, filter)
                .queryIfSet(BucketEndpoints.AFTER_NAME, after));
    }

    @Override
    public ObjectsView.StoredObject object(String store, String name) {
        return api.send(BucketEndpoints.GET_OBJECT.call(store).query(BucketEndpoints.OBJECT, name));
    }

    @Override
    public InputStream download(String store, String name, long expectedRevision) {
        return api.stream(
                BucketEndpoints.DOWNLOAD
                        .call(store)
                        .query(BucketEndpoints.OBJECT, name)
                        .query(BucketEndpoints.EXPECTED_REVISION, expectedRevision),
                HttpRequest.BodyPublishers.noBody());
    }

    @Override
    public ObjectsView.StoredObject upload(Upload upload) {
        ApiCall<?, ?> call = BucketEndpoints.UPLOAD
                .call(upload.store())
                .query(BucketEndpoints.OBJECT, upload.name())
                .query(BucketEndpoints.DIGEST, upload.digest())
                .query(BucketEndpoints.REPLACE, upload.replaces());
        try (InputStream response = api.stream(call, HttpRequest.BodyPublishers.ofInputStream(upload.content()))) {
            return ApiClient.read(new String(response.readAllBytes(), UTF_8), ObjectsView.StoredObject.class);
        } catch (IOException _) {
            throw LinkException.unreachable(
                    "The connection to " + api.address() + " was lost; check whether " + upload.name() + " was stored");
        }
    }

    @Override
    public void deleteObject(String store, String name, long expectedRevision) {
        api.execute(BucketEndpoints.DELETE_OBJECT
                .call(store)
                .query(BucketEndpoints.OBJECT, name)
                .query(BucketEndpoints.EXPECTED_REVISION, expectedRevision));
    }
}
