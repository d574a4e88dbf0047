package dev.stationmaster.gateway.api;

import static dev.stationmaster.gateway.endpoint.Permission.Global.AUTHENTICATED;
import static dev.stationmaster.gateway.endpoint.RequestField.query;

import dev.stationmaster.gateway.compat.AnswerForms;
import dev.stationmaster.gateway.compat.ClientListForms.ConsumerRow;
import dev.stationmaster.gateway.compat.ClientListForms.ProducerRow;
import dev.stationmaster.gateway.compat.FilterDetails;
import dev.stationmaster.gateway.compat.GraphForm;
import dev.stationmaster.gateway.endpoint.ApiEndpoint;
import dev.stationmaster.gateway.endpoint.Parameter;
import dev.stationmaster.gateway.endpoint.Permission.Read;

/// Lists and counts of clients and other resources in the Memphis.dev API.
public final class InventoryEndpoints {
    public static final Parameter.Text STATION = Parameter.text("station_name");
    public static final Parameter.Text LIST_NAME =
            Parameter.text("route").means("`stations`, `schemaverse` or `syslogs`");

    public static final ApiEndpoint<Void, ProducerRow[]> LIST_PRODUCERS = ApiEndpoint.get(
                    "/api/producers/getAllProducers", AUTHENTICATED)
            .summary("List producers")
            .returns(ProducerRow[].class);

    public static final ApiEndpoint<Void, ProducerRow[]> LIST_STATION_PRODUCERS = ApiEndpoint.get(
                    "/api/producers/getAllProducersByStation", new Read(query("station_name")))
            .summary("List the producers of a station")
            .parameters(STATION)
            .returns(ProducerRow[].class)
            .errors(406);

    public static final ApiEndpoint<Void, ConsumerRow[]> LIST_CONSUMERS = ApiEndpoint.get(
                    "/api/consumers/getAllConsumers", AUTHENTICATED)
            .summary("List consumers")
            .returns(ConsumerRow[].class);

    public static final ApiEndpoint<Void, ConsumerRow[]> LIST_STATION_CONSUMERS = ApiEndpoint.get(
                    "/api/consumers/getAllConsumersByStation", new Read(query("station_name")))
            .summary("List the consumers of a station")
            .parameters(STATION)
            .returns(ConsumerRow[].class)
            .errors(406);

    public static final ApiEndpoint<Void, GraphForm> GET_GRAPH = ApiEndpoint.get(
                    "/api/monitoring/getGraphOverview", AUTHENTICATED)
            .summary("Get stations and their connected producers and consumers")
            .returns(GraphForm.class);

    public static final ApiEndpoint<Void, AnswerForms.GeneralInfo> GET_COUNTS = ApiEndpoint.get(
                    "/api/monitoring/getSystemGeneralInfo", AUTHENTICATED)
            .summary("Get the numbers of nodes, stations, users and schemas")
            .returns(AnswerForms.GeneralInfo.class);

    public static final ApiEndpoint<Void, FilterDetails> GET_FILTERS = ApiEndpoint.get(
                    "/api/usermgmt/getFilterDetails", AUTHENTICATED)
            .summary("Get the values by which stations, schemas or logs can be filtered")
            .parameters(LIST_NAME)
            .returns(FilterDetails.class);

    public static final ApiEndpoint<Void, AnswerForms.Functions> LIST_FUNCTIONS = ApiEndpoint.get(
                    "/api/functions/getAllFunctions", AUTHENTICATED)
            .summary("List functions; always empty, as in the open-source Memphis.dev broker")
            .returns(AnswerForms.Functions.class);

    private InventoryEndpoints() {}
}
