package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.desktop.link.LinkException;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.SupervisorClient;
import dev.stationmaster.gateway.api.ScaleEndpoints;
import dev.stationmaster.gateway.contract.ScaleChange;
import dev.stationmaster.gateway.contract.ScalePlan;
import dev.stationmaster.gateway.contract.ScaleProgress;
import dev.stationmaster.gateway.contract.ScaleView;
import java.time.Duration;
import java.util.Optional;

/// Where `scale` sends its requests.
sealed interface ScaleTarget {
    ScalePlan scale(ScaleChange change);

    /// Empty when no change is in progress.
    Optional<ScaleProgress> progress() throws InterruptedException;

    /// The supervisor of the local cluster, which needs no gateway.
    record OfSupervisor(SupervisorClient supervisor) implements ScaleTarget {
        @Override
        public ScalePlan scale(ScaleChange change) {
            try {
                return supervisor.scale(change);
            } catch (Refusal refusal) {
                if (refusal.text().startsWith("unknown operation")) {
                    throw ClusterException.failed(
                            "SM-SCALE", "the supervisor runs an earlier release; run `down` and `up`, and then scale");
                }
                throw refusal.code().equals("SM-USAGE") ? ClusterException.wrongUsage(refusal.text()) : refusal;
            }
        }

        @Override
        public Optional<ScaleProgress> progress() {
            try {
                return Optional.ofNullable(supervisor.status().scaling());
            } catch (Refusal refusal) {
                throw ClusterException.failed(
                        refusal.code(), refusal.text() + ". If it has stopped, scaling continues with the next `up`");
            }
        }
    }

    /// The management API, which cannot report while its gateway changes nodes or the meta group its leader.
    record OfGateway(ApiClient api) implements ScaleTarget {
        private static final int ATTEMPTS_MAX = 120;
        private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

        @Override
        public ScalePlan scale(ScaleChange change) {
            return api.send(ScaleEndpoints.SCALE.call().body(change));
        }

        @Override
        public Optional<ScaleProgress> progress() throws InterruptedException {
            String problem = "the nodes are not responding";
            for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
                try {
                    ScaleView view = api.send(ScaleEndpoints.GET.call());
                    if (view.nodes() > 0) {
                        return Optional.ofNullable(view.scaling());
                    }
                } catch (LinkException failure) {
                    if (!failure.isPassing()) {
                        throw failure;
                    }
                    problem = failure.problem().message();
                }
                Thread.sleep(RETRY_DELAY);
            }
            throw ClusterException.failed(
                    "SM-SCALE",
                    "the progress is unknown: " + problem + ". Scaling continues; repeat the command to follow it");
        }
    }
}
