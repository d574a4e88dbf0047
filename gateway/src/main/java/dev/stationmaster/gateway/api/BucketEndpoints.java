package dev.stationmaster.gateway.api;

import static dev.stationmaster.gateway.contract.BucketKind.KEY_VALUE;
import static dev.stationmaster.gateway.contract.BucketKind.OBJECT_STORE;
import static dev.stationmaster.gateway.endpoint.RequestField.body;
import static dev.stationmaster.gateway.endpoint.RequestField.path;

import dev.stationmaster.gateway.contract.BucketRequest;
import dev.stationmaster.gateway.contract.BucketsView;
import dev.stationmaster.gateway.contract.DoneView;
import dev.stationmaster.gateway.contract.KeyChangesView;
import dev.stationmaster.gateway.contract.KeyRevision;
import dev.stationmaster.gateway.contract.KeyUpdate;
import dev.stationmaster.gateway.contract.KeysView;
import dev.stationmaster.gateway.contract.ObjectsView;
import dev.stationmaster.gateway.endpoint.ApiEndpoint;
import dev.stationmaster.gateway.endpoint.AuditEvent;
import dev.stationmaster.gateway.endpoint.Parameter;
import dev.stationmaster.gateway.endpoint.Permission;
import dev.stationmaster.gateway.endpoint.Permission.ReadBucket;
import dev.stationmaster.gateway.endpoint.Permission.WriteBucket;

/// Key-value buckets and object stores. A bucket is deleted as its stream, with [StationEndpoints].
public final class BucketEndpoints {
    public static final String BYTES = "application/octet-stream";

    private static final String KV = "/api/console/kv/{bucket}";
    private static final String KEY = KV + "/keys/{key}";
    private static final String STORE = "/api/console/object-stores/{bucket}";
    private static final Permission READ_KV = new ReadBucket(KEY_VALUE, path("bucket"));
    private static final Permission WRITE_KV = new WriteBucket(KEY_VALUE, path("bucket"));
    private static final Permission READ_STORE = new ReadBucket(OBJECT_STORE, path("bucket"));
    private static final Permission WRITE_STORE = new WriteBucket(OBJECT_STORE, path("bucket"));

    public static final Parameter.Text KEY_FILTER = Parameter.text("filter")
            .means("Part of a key, ignoring case, or a pattern with the NATS wildcards `*` and `>`");
    public static final Parameter.Text DELETED =
            Parameter.oneOf("deleted", "true", "false").or("false").means("Whether to include deleted keys");
    public static final Parameter.Whole BEFORE =
            Parameter.whole("before", 0, Long.MAX_VALUE).or(0).means("`next` from the previous page");
    public static final Parameter.Whole LIMIT =
            Parameter.whole("limit", 1, 1000).or(500).means("Maximum number of entries");
    public static final Parameter.Whole AFTER_REVISION =
            Parameter.whole("after", 0, Long.MAX_VALUE).or(0).means("`revision` from the previous response");
    public static final Parameter.Whole REVISION =
            Parameter.whole("revision", 0, Long.MAX_VALUE).or(0).means("Revision to read; 0 selects the current one");
    public static final Parameter.Whole EXPECTED_REVISION = Parameter.whole("revision", 0, Long.MAX_VALUE)
            .or(0)
            .means("Fail with 409 unless this is the current revision; 0 accepts any");
    public static final Parameter.Text OBJECT_FILTER = Parameter.text("filter").means("Part of a name, ignoring case");
    public static final Parameter.Text AFTER_NAME = Parameter.text("after").means("`next` from the previous page");
    public static final Parameter.Text OBJECT =
            Parameter.text("object").required().means("Object name");
    public static final Parameter.Text DIGEST = Parameter.text("digest")
            .means("`SHA-256=` and the hash of the body in Base64. A body that differs is not stored");
    public static final Parameter.Text REPLACE =
            Parameter.oneOf("replace", "true", "false").or("false").means("Whether to replace an existing object");

    public static final ApiEndpoint<Void, BucketsView> LIST = ApiEndpoint.get(
                    "/api/console/buckets", Permission.Global.AUTHENTICATED)
            .summary("List key-value buckets and object stores")
            .returns(BucketsView.class);

    public static final ApiEndpoint<BucketRequest, BucketsView.Bucket> CREATE_KV = ApiEndpoint.post(
                    "/api/console/kv",
                    new WriteBucket(KEY_VALUE, body("name")),
                    AuditEvent.of("kv-create", "Created bucket {name}", "name"))
            .summary("Create a key-value bucket")
            .accepts(BucketRequest.class)
            .returns(BucketsView.Bucket.class)
            .errors(400, 406, 409);

    public static final ApiEndpoint<Void, BucketsView.Bucket> GET_KV = ApiEndpoint.get(KV, READ_KV)
            .summary("Get the settings and size of a key-value bucket")
            .returns(BucketsView.Bucket.class)
            .errors(400, 404);

    public static final ApiEndpoint<Void, KeysView> LIST_KEYS = ApiEndpoint.get(KV + "/keys", READ_KV)
            .summary("List keys, most recently changed first")
            .parameters(KEY_FILTER, DELETED, BEFORE, LIMIT)
            .returns(KeysView.class)
            .errors(400, 404);

    public static final ApiEndpoint<Void, KeyChangesView> LIST_CHANGES = ApiEndpoint.get(KV + "/changes", READ_KV)
            .summary("List the changes after a revision, at most the last 1,000")
            .parameters(KEY_FILTER, AFTER_REVISION)
            .returns(KeyChangesView.class)
            .errors(400, 404);

    public static final ApiEndpoint<Void, KeyRevision> GET_KEY = ApiEndpoint.get(KEY, READ_KV)
            .summary("Get a revision of a key with its full value")
            .parameters(REVISION)
            .returns(KeyRevision.class)
            .errors(400, 404);

    public static final ApiEndpoint<Void, KeyRevision.History> GET_HISTORY = ApiEndpoint.get(KEY + "/history", READ_KV)
            .summary("List the stored revisions of a key")
            .returns(KeyRevision.History.class)
            .errors(400, 404);

    public static final ApiEndpoint<KeyUpdate, KeyUpdate.Result> PUT_KEY = ApiEndpoint.put(
                    KEY, WRITE_KV, AuditEvent.of("key-put", "Set key {key} in bucket {bucket}", "bucket"))
            .summary("Set the value of a key")
            .acceptsPayload(KeyUpdate.class)
            .returns(KeyUpdate.Result.class)
            .errors(400, 404, 406, 409, 413);

    public static final ApiEndpoint<Void, KeyUpdate.Result> DELETE_KEY = ApiEndpoint.delete(
                    KEY, WRITE_KV, AuditEvent.of("key-delete", "Deleted key {key} from bucket {bucket}", "bucket"))
            .summary("Delete a key and keep its history")
            .parameters(EXPECTED_REVISION)
            .returns(KeyUpdate.Result.class)
            .errors(400, 404, 406, 409);

    public static final ApiEndpoint<Void, KeyUpdate.Result> PURGE_KEY = ApiEndpoint.post(
                    KEY + "/purge",
                    WRITE_KV,
                    AuditEvent.of("key-purge", "Purged key {key} from bucket {bucket}", "bucket"))
            .summary("Delete a key and its history")
            .parameters(EXPECTED_REVISION)
            .returns(KeyUpdate.Result.class)
            .errors(400, 404, 406, 409);

    public static final ApiEndpoint<BucketRequest, BucketsView.Bucket> CREATE_STORE = ApiEndpoint.post(
                    "/api/console/object-stores",
                    new WriteBucket(OBJECT_STORE, body("name")),
                    AuditEvent.of("object-store-create", "Created object store {name}", "name"))
            .summary("Create an object store")
            .accepts(BucketRequest.class)
            .returns(BucketsView.Bucket.class)
            .errors(400, 406, 409);

    public static final ApiEndpoint<Void, BucketsView.Bucket> GET_STORE = ApiEndpoint.get(STORE, READ_STORE)
            .summary("Get the settings and size of an object store")
            .returns(BucketsView.Bucket.class)
            .errors(400, 404);

    public static final ApiEndpoint<Void, ObjectsView> LIST_OBJECTS = ApiEndpoint.get(STORE + "/objects", READ_STORE)
            .summary("List objects by name")
            .parameters(OBJECT_FILTER, AFTER_NAME, LIMIT)
            .returns(ObjectsView.class)
            .errors(400, 404);

    public static final ApiEndpoint<Void, ObjectsView.StoredObject> GET_OBJECT = ApiEndpoint.get(
                    STORE + "/object", READ_STORE)
            .summary("Get the size and digest of an object, or of the target of a link")
            .parameters(OBJECT)
            .returns(ObjectsView.StoredObject.class)
            .errors(400, 404, 406);

    public static final ApiEndpoint<Void, Void> DOWNLOAD = ApiEndpoint.get(STORE + "/object/content", READ_STORE)
            .summary("Download an object; the connection is closed early if the content does not match its digest")
            .parameters(OBJECT, EXPECTED_REVISION)
            .produces(BYTES)
            .errors(400, 404, 406, 409);

    public static final ApiEndpoint<String, ObjectsView.StoredObject> UPLOAD = ApiEndpoint.put(
                    STORE + "/object/content",
                    WRITE_STORE,
                    AuditEvent.of("object-put", "Uploaded object {object} to object store {bucket}", "bucket"))
            .summary("Upload an object")
            .parameters(OBJECT, DIGEST, REPLACE)
            .accepts(BYTES, String.class)
            .returns(ObjectsView.StoredObject.class)
            .errors(400, 404, 406, 409);

    public static final ApiEndpoint<Void, DoneView> DELETE_OBJECT = ApiEndpoint.delete(
                    STORE + "/object",
                    WRITE_STORE,
                    AuditEvent.of("object-delete", "Deleted object {object} from object store {bucket}", "bucket"))
            .summary("Delete an object")
            .parameters(OBJECT, EXPECTED_REVISION)
            .returns(DoneView.class)
            .errors(400, 404, 406, 409);

    private BucketEndpoints() {}
}
