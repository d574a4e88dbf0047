package dev.stationmaster.desktop.boot;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.feature.firstrun.FirstRunModel;
import dev.stationmaster.desktop.feature.settings.NetworkDialog;
import dev.stationmaster.desktop.feature.settings.NetworkModel;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.link.Credentials;
import dev.stationmaster.desktop.link.HttpConsoleLink;
import dev.stationmaster.desktop.link.LocalCluster;
import dev.stationmaster.desktop.live.ViewState;
import dev.stationmaster.desktop.masking.FieldMask;
import dev.stationmaster.desktop.place.Navigator;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.preferences.ClusterPreferences;
import dev.stationmaster.desktop.preferences.Preferences;
import dev.stationmaster.desktop.remote.KnownCluster;
import dev.stationmaster.desktop.shell.ClusterEvent;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.shell.DialogService;
import dev.stationmaster.desktop.shell.Notices;
import dev.stationmaster.desktop.shell.Session;
import dev.stationmaster.desktop.shell.ShellModel;
import dev.stationmaster.desktop.shell.ShellView;
import dev.stationmaster.desktop.system.LoginItem;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.desktop.task.FxTaskRunner;
import dev.stationmaster.desktop.theme.Theme;
import dev.stationmaster.gateway.contract.ClusterView;
import dev.stationmaster.gateway.contract.Rights;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import javafx.beans.property.ObjectProperty;
import org.jspecify.annotations.Nullable;

/// Connects the console to a cluster: finds a local one, follows it through restarts, and leaves it when it stops.
/// [ConsoleScreens] creates the screens.
public final class ConsoleRooms {
    private final LocalCluster local;
    private final Desk desk;
    private final Clock clock;
    private final ShellModel shellModel;
    private final ConsoleScreens screens;
    private final NetworkModel network;
    private final ShellView shell;
    private FirstRunModel firstRun;
    private LocalCluster.@Nullable Running running;
    private @Nullable HttpConsoleLink ownLink;
    private boolean isLooking;

    public ConsoleRooms(
            LocalCluster local,
            Session session,
            Theme theme,
            FxTaskRunner runner,
            Preferences preferences,
            Clock clock) {
        this.local = local;
        this.clock = clock;
        this.desk = new Desk(
                session,
                new Navigator(session.connected() ? Place.Overview.ALL : new Place.FirstRun()),
                new DialogService(),
                new Notices(),
                theme,
                runner,
                preferences);
        this.shellModel = new ShellModel(session, runner, clock);
        this.firstRun = newFirstRun();
        this.screens = new ConsoleScreens(desk, shellModel, local, this::firstRun, this::stopCluster, clock);
        this.shell = screens.shell();
        this.network = new NetworkModel(local, runner, this::onNetworkChanged);
        shell.addEventHandler(ClusterEvent.EDIT_NETWORK, _ -> NetworkDialog.open(desk, network, localData()));
    }

    public ShellView shell() {
        return shell;
    }

    public Desk desk() {
        return desk;
    }

    /// Makes Settings offer to start at login.
    public void setLoginItem(LoginItem item) {
        screens.setLoginItem(item);
    }

    /// What the first screen works with.
    public FirstRunModel firstRun() {
        return firstRun;
    }

    /// Opens the local cluster of a data directory: connects if it is running, and otherwise offers to start it.
    public void open(Path data) {
        firstRun.dataProperty().set(data);
        desk.session().discoveryProperty().set(Session.Discovery.SEARCHING);
        discover();
    }

    /// Opens a remote cluster whose login has been checked.
    void open(KnownCluster.Remote cluster, String password, Rights rights) {
        desk.session().setDataDirectory(Optional.empty());
        desk.session().rightsProperty().set(rights);
        desk.dialogs().setRemoteHost(cluster.api().getHost());
        connect(cluster.credentials(password), cluster.options());
        applyPreferences();
        screens.refreshStations();
        goToLastPlace();
        shell.tick();
    }

    /// Version, sync mode and uptime of the cluster; empty while they are unknown.
    String about() {
        return shellModel
                .state()
                .best()
                .filter(_ -> desk.session().connected())
                .map(view -> t("shell.about", view.version(), view.sync(), Figures.span(view.uptimeMillis())))
                .orElse("");
    }

    /// Ends all tasks and connections. The cluster keeps running.
    void close() {
        shell.close();
        desk.runner().close();
        closeLink();
    }

    private void connect(Credentials credentials, List<String> commandOptions) {
        HttpConsoleLink next = new HttpConsoleLink(credentials);
        desk.session().connect(next, commandOptions);
        closeLink();
        ownLink = next;
    }

    private void closeLink() {
        if (ownLink != null) {
            ownLink.close();
        }
    }

    private void select(Path data) {
        desk.session().setDataDirectory(Optional.of(data));
        desk.session()
                .setPreferenceName(
                        data.equals(local.defaultData()) ? ClusterPreferences.DEFAULT_CLUSTER : "data:" + data);
        applyPreferences();
    }

    private void applyPreferences() {
        Figures.setZone(desk.clusterPreferences().zone());
        desk.session().setMask(new FieldMask(desk.clusterPreferences().maskedFields()));
    }

    private void goToLastPlace() {
        desk.navigator().go(Place.of(desk.clusterPreferences().place()).orElse(Place.Overview.ALL));
    }

    /// Connects to the local cluster if one is running, unless the user starts one in the meantime.
    private void discover() {
        isLooking = true;
        Path data = localData();
        ObjectProperty<Session.Discovery> discovery = desk.session().discoveryProperty();
        desk.runner()
                .run(BackgroundTask.quiet("find the cluster", progress -> local.running(data))
                        .onSuccess(found -> {
                            found.filter(_ -> isChoosing() && data.equals(localData()))
                                    .ifPresent(this::adopt);
                            discovery.set(Session.Discovery.DONE);
                        })
                        .onFailure(failure -> {
                            if (discovery.get() == Session.Discovery.SEARCHING) {
                                desk.notices().failed(failure);
                            }
                            discovery.set(Session.Discovery.FAILED);
                        })
                        .onFinished(() -> isLooking = false));
    }

    private boolean isChoosing() {
        return firstRun.phaseProperty().get() == FirstRunModel.Phase.CHOOSING;
    }

    private void adopt(LocalCluster.Running cluster) {
        attach(cluster);
        goToLastPlace();
    }

    private Path localData() {
        return desk.session().dataDirectory().orElseGet(local::defaultData);
    }

    /// Ends the local cluster; the console stays and offers to start it again.
    private void stopCluster() {
        Path data = localData();
        desk.runner()
                .run(BackgroundTask.shown(t("cluster.task.stop"), progress -> {
                            local.stop(data);
                            return data;
                        })
                        .onSuccess(stopped -> leave())
                        .onFailure(desk.notices()::failed));
    }

    private void leave() {
        screens.stopSampleTraffic();
        desk.session().disconnect();
        running = null;
        firstRun = newFirstRun();
        desk.navigator().go(new Place.FirstRun());
    }

    /// One beat of the clock.
    public void tick() {
        if (network.isApplying()) {
            return;
        }
        shell.tick();
        LocalCluster.Running known = running;
        ViewState<ClusterView> state = shellModel.state();
        boolean isSilent = state instanceof ViewState.Stale || state instanceof ViewState.Failed;
        if (known != null && isSilent && !isLooking) {
            lookFor(known);
        } else if (!desk.session().connected() && isChoosing() && !isLooking) {
            // A cluster may still be starting, or be started from the command line.
            discover();
        }
    }

    private void onNetworkChanged() {
        LocalCluster.Running known = running;
        if (known != null) {
            lookFor(known);
        } else if (!desk.session().connected()) {
            firstRun.check();
        }
    }

    /// The local cluster does not answer: somebody may have stopped it, or started it anew at other ports.
    private void lookFor(LocalCluster.Running known) {
        isLooking = true;
        desk.runner()
                .run(BackgroundTask.quiet("look for the cluster", progress -> local.running(known.data()))
                        .onSuccess(found -> {
                            if (!known.equals(running) || network.isApplying()) {
                                return;
                            }
                            if (found.isEmpty()) {
                                leave();
                                desk.notices().done(t("cluster.stopped.elsewhere"));
                            } else if (!found.get().equals(known)) {
                                attach(found.get());
                            }
                        })
                        // It is asked again at the next beat.
                        .onFailure(failure -> {})
                        .onFinished(() -> isLooking = false));
    }

    private FirstRunModel newFirstRun() {
        FirstRunModel model = new FirstRunModel(local, desk.runner(), clock, this::attach);
        if (!desk.session().remote()) {
            model.dataProperty().set(localData());
            model.dataProperty().subscribe(this::select);
        }
        return model;
    }

    private void attach(LocalCluster.Running cluster) {
        running = cluster;
        select(cluster.data());
        boolean isUsual = cluster.data().equals(local.defaultData());
        connect(
                cluster.credentials(),
                isUsual ? List.of() : List.of("--data", cluster.data().toString()));
        shellModel.refresh();
        screens.refreshStations();
    }
}
