package dev.stationmaster.desktop.feature.station;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.i18n.GroupLabel;
import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.desktop.task.TaskRunner;
import dev.stationmaster.desktop.traffic.Sending;
import dev.stationmaster.engine.contract.MqttPublishRequest.Published;
import dev.stationmaster.gateway.contract.StationView;
import java.time.Clock;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.beans.property.IntegerProperty;
import javafx.beans.property.SimpleIntegerProperty;

/// One station, live, with the consumer group that the user looks at.
public final class StationModel extends LiveModel<StationView> {
    private final String name;
    private final Supplier<ConsoleLink> link;
    private final IntegerProperty chosenGroup = new SimpleIntegerProperty(this, "chosenGroup", 0);
    private boolean sending;

    public StationModel(String name, Supplier<ConsoleLink> link, TaskRunner runner, Clock clock) {
        super(runner, clock);
        this.name = name;
        this.link = link;
        chosenGroup.subscribe(group -> republish());
    }

    public String name() {
        return name;
    }

    /// The place of the group in the station's list whose lag is charted.
    public IntegerProperty chosenGroupProperty() {
        return chosenGroup;
    }

    /// Publishes one message, once for any number of clicks.
    void send(Sending message, Consumer<Published> done, Consumer<Throwable> failed) {
        if (!sending) {
            sending = true;
            run(BackgroundTask.quiet("send to " + name, work(message)), done, failed, () -> sending = false);
        }
    }

    /// Publishes many, as a task that can be cancelled.
    void repeat(Sending messages, Consumer<Published> done, Consumer<Throwable> failed) {
        run(BackgroundTask.shown(t("station.send.task", name), work(messages)), done, failed, () -> {});
    }

    private BackgroundTask.Work<Published> work(Sending messages) {
        ConsoleLink cluster = link.get();
        return progress -> messages.to(cluster, name, clock(), progress::report);
    }

    private void run(
            BackgroundTask<Published> task, Consumer<Published> done, Consumer<Throwable> failed, Runnable finished) {
        runner().run(task.onSuccess(done).onFailure(failed).onFinished(() -> {
            finished.run();
            refresh();
        }));
    }

    @Override
    protected BackgroundTask.Work<StationView> request() {
        ConsoleLink cluster = link.get();
        return progress -> cluster.stationNow(name);
    }

    @Override
    protected StationView received(StationView view) {
        GroupLabel.setProducers(view.producerLabels());
        return view;
    }

    @Override
    protected List<String> missing(StationView view) {
        return view.missing();
    }
}
