package dev.stationmaster.gateway.management;

import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.api.TagEndpoints;
import dev.stationmaster.gateway.compat.AnswerForms;
import dev.stationmaster.gateway.compat.RequestForms;
import dev.stationmaster.gateway.compat.StationForm.TagForm;
import dev.stationmaster.gateway.compat.StationForms;
import dev.stationmaster.gateway.station.StationAdmin;
import dev.stationmaster.gateway.station.StationEditor;
import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.metadata.Tag;
import dev.stationmaster.metadata.TagStore;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/// `/api/tags/*`.
public final class TagRoutes {
    private final StationAdmin stations;
    private final MetadataStores metadata;
    private final TagStore tags;

    public TagRoutes(StationAdmin stations, MetadataStores metadata) {
        this.stations = stations;
        this.metadata = metadata;
        this.tags = metadata.tags();
    }

    public void addTo(ApiRouter router) {
        router.add(TagEndpoints.CREATE, this::create);
        router.add(TagEndpoints.LIST, request -> forms(all(TagEndpoints.ENTITY_TYPE.of(request))));
        router.add(TagEndpoints.LIST_USED, _ -> forms(tags.used()));
        router.add(TagEndpoints.REMOVE, this::remove);
        router.add(TagEndpoints.UPDATE, this::update);
    }

    private AnswerForms.CreatedTag create(ApiRequest<TagForm> request) {
        Tag wanted = tag(request.json());
        Tag made = tags.create(wanted.name(), wanted.color())
                .orElseThrow(() -> new Refusal(
                        Refusal.Kind.REFUSED,
                        "SM-TAG-EXISTS",
                        "Tag with the name " + wanted.name() + " already exists"));
        return new AnswerForms.CreatedTag(
                made.id(), made.name(), made.color(), List.of(), List.of(), List.of(), "$memphis");
    }

    private List<Tag> all(String kind) {
        return kind.isEmpty()
                ? tags.all()
                : tags.ofAll(kind(kind)).values().stream()
                        .flatMap(Collection::stream)
                        .distinct()
                        .sorted(Comparator.comparing(Tag::name))
                        .toList();
    }

    private TagForm[] remove(ApiRequest<RequestForms.RemoveTag> request) {
        ObjectNode body = request.json();
        tags.detach(
                kind(Bodies.text(body, "entity_type")),
                entity(body),
                StationEditor.tag("name", Bodies.text(body, "name")));
        return new TagForm[0];
    }

    private TagForm[] update(ApiRequest<RequestForms.UpdateTags> request) {
        ObjectNode body = request.json();
        TagStore.Kind kind = kind(Bodies.text(body, "entity_type"));
        String entity = entity(body);
        List<Tag> added = new ArrayList<>();
        for (ObjectNode each : Bodies.objects(body, "tags_to_add")) {
            added.add(tag(each));
        }
        List<String> removed = Bodies.texts(body, "tags_to_remove").stream()
                .map(name -> StationEditor.tag("tags_to_remove", name))
                .toList();
        if (!isThere(kind, entity)) {
            return new TagForm[0];
        }
        added.forEach(tag -> tags.attach(kind, entity, tag.name(), tag.color()));
        removed.forEach(tag -> tags.detach(kind, entity, tag));
        return forms(tags.of(kind, entity));
    }

    private boolean isThere(TagStore.Kind kind, String entity) {
        Optional<?> found = switch (kind) {
            case STATION -> stations.find(entity);
            case SCHEMA -> metadata.schemas().byName(entity);
            case USER -> metadata.users().byName(entity);
        };
        return found.isPresent();
    }

    private static Tag tag(ObjectNode form) {
        String color = Bodies.text(form, "color");
        return new Tag(
                0, StationEditor.tag("name", Bodies.text(form, "name")), color.isEmpty() ? Tag.DEFAULT_COLOR : color);
    }

    private static String entity(ObjectNode body) {
        return StationsReply.nameOf(Bodies.text(body, "entity_name"));
    }

    private static TagStore.Kind kind(String word) {
        return switch (word) {
            case "station" -> TagStore.Kind.STATION;
            case "schema" -> TagStore.Kind.SCHEMA;
            case "user" -> TagStore.Kind.USER;
            default ->
                throw new Refusal(
                        Refusal.Kind.REFUSED,
                        "SM-REQUEST-INVALID",
                        "entity_type is \"" + word + "\" (expected: station, schema or user)");
        };
    }

    private static TagForm[] forms(List<Tag> tags) {
        return StationForms.tagForms(tags).toArray(TagForm[]::new);
    }
}
