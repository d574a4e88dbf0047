package dev.stationmaster.desktop.control;

import dev.stationmaster.gateway.contract.PayloadFields;
import dev.stationmaster.gateway.contract.SchemasView;
import java.util.List;

/// What the payloads of one station can be read with; equal for the same station. Both calls block.
public interface PayloadSchemas {
    List<SchemasView.Row> all();

    PayloadFields read(PayloadFields.Request request);
}
