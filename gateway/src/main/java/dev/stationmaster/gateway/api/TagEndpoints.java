package dev.stationmaster.gateway.api;

import static dev.stationmaster.gateway.endpoint.Permission.Global.MANAGE;
import static dev.stationmaster.gateway.endpoint.Permission.Global.READ_ALL;
import static dev.stationmaster.gateway.endpoint.RequestField.body;

import dev.stationmaster.gateway.compat.AnswerForms;
import dev.stationmaster.gateway.compat.RequestForms;
import dev.stationmaster.gateway.compat.StationForm.TagForm;
import dev.stationmaster.gateway.endpoint.ApiEndpoint;
import dev.stationmaster.gateway.endpoint.AuditEvent;
import dev.stationmaster.gateway.endpoint.Parameter;
import dev.stationmaster.gateway.endpoint.Permission.ChangeTags;

/// Tags in the Memphis.dev API.
public final class TagEndpoints {
    public static final Parameter.Text ENTITY_TYPE =
            Parameter.text("entity_type").or("").means("Filter by entity type: `station`, `schema` or `user`");

    public static final ApiEndpoint<TagForm, AnswerForms.CreatedTag> CREATE = ApiEndpoint.post(
                    "/api/tags/createNewTag", MANAGE, AuditEvent.of("tag-create", "Created tag {name}", "name"))
            .summary("Create a tag without assigning it")
            .accepts(TagForm.class)
            .returns(AnswerForms.CreatedTag.class)
            .errors(400, 406);

    public static final ApiEndpoint<Void, TagForm[]> LIST = ApiEndpoint.get("/api/tags/getTags", READ_ALL)
            .summary("List tags")
            .parameters(ENTITY_TYPE)
            .returns(TagForm[].class)
            .errors(406);

    public static final ApiEndpoint<Void, TagForm[]> LIST_USED = ApiEndpoint.get("/api/tags/getUsedTags", READ_ALL)
            .summary("List tags that are in use")
            .returns(TagForm[].class);

    public static final ApiEndpoint<RequestForms.RemoveTag, TagForm[]> REMOVE = ApiEndpoint.delete(
                    "/api/tags/removeTag",
                    new ChangeTags(body("entity_type"), body("entity_name")),
                    AuditEvent.of("tag-remove", "Removed tag {name} from {entity_type} {entity_name}", "entity_name"))
            .summary("Remove a tag from a station, schema or user without deleting the tag")
            .accepts(RequestForms.RemoveTag.class)
            .returns(TagForm[].class)
            .errors(400, 406);

    public static final ApiEndpoint<RequestForms.UpdateTags, TagForm[]> UPDATE = ApiEndpoint.put(
                    "/api/tags/updateTagsForEntity",
                    new ChangeTags(body("entity_type"), body("entity_name")),
                    AuditEvent.of(
                            "tag-edit",
                            "Changed the tags of {entity_type} {entity_name}{tags_to_add.name?; added %s}"
                                    + "{tags_to_remove?; removed %s}",
                            "entity_name"))
            .summary("Add and remove the tags of a station, schema or user")
            .accepts(RequestForms.UpdateTags.class)
            .returns(TagForm[].class)
            .errors(400, 406);

    private TagEndpoints() {}
}
