package dev.stationmaster.desktop.link;

import dev.stationmaster.gateway.contract.BucketKind;
import dev.stationmaster.gateway.contract.BucketRequest;
import dev.stationmaster.gateway.contract.BucketsView;
import dev.stationmaster.gateway.contract.KeyChangesView;
import dev.stationmaster.gateway.contract.KeyRevision;
import dev.stationmaster.gateway.contract.KeyUpdate;
import dev.stationmaster.gateway.contract.KeysView;
import dev.stationmaster.gateway.contract.ObjectsView;
import java.io.InputStream;
import java.util.function.Supplier;

/// Key-value buckets and object stores. Calls block, and failures throw [LinkException]. Values are not masked.
public interface BucketLink {
    BucketsView list();

    BucketsView.Bucket get(BucketKind kind, String name);

    BucketsView.Bucket create(BucketKind kind, BucketRequest request);

    void remove(BucketKind kind, String name);

    /// @param before `next` of the previous page, 0 for the first
    KeysView keys(String bucket, String filter, boolean includesDeleted, long before);

    KeyChangesView changes(String bucket, String filter, long afterRevision);

    KeyRevision.History history(String bucket, String key);

    /// Returns the full value.
    ///
    /// @param revision 0 for the current one
    KeyRevision value(String bucket, String key, long revision);

    KeyUpdate.Result put(String bucket, String key, KeyUpdate update);

    /// @param expectedRevision 0 for any
    KeyUpdate.Result deleteKey(String bucket, String key, long expectedRevision);

    /// @param expectedRevision 0 for any
    KeyUpdate.Result purgeKey(String bucket, String key, long expectedRevision);

    /// @param after `next` of the previous page, empty for the first
    ObjectsView objects(String store, String filter, String after);

    /// For a link, returns its target.
    ObjectsView.StoredObject object(String store, String name);

    InputStream download(String store, String name, long expectedRevision);

    ObjectsView.StoredObject upload(Upload upload);

    /// @param expectedRevision 0 for any
    void deleteObject(String store, String name, long expectedRevision);

    /// @param content called again if the request is repeated
    record Upload(String store, String name, String digest, boolean replaces, Supplier<InputStream> content) {}
}
