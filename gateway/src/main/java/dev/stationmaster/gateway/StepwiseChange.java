package dev.stationmaster.gateway;

import java.util.ArrayList;
import java.util.List;

/// A request that changes several things without a transaction. If a later step fails, its error says what the earlier
/// ones have changed. Confined to the request's thread.
public final class StepwiseChange {
    private static final int NAMED_MAX = 10;

    /// Its message lists the completed steps, and its cause is the failure of the next one.
    public static final class IncompleteException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private IncompleteException(String completed, RuntimeException cause) {
            super(completed, cause);
        }
    }

    private final List<String> completed = new ArrayList<>();

    /// @param result such as `deleted station orders`
    public void run(String result, Runnable step) {
        try {
            step.run();
        } catch (RuntimeException failure) {
            if (completed.isEmpty()) {
                throw failure;
            }
            int more = completed.size() - NAMED_MAX;
            throw new IncompleteException(
                    more > 0
                            ? String.join(", ", completed.subList(0, NAMED_MAX)) + " and " + more + " more"
                            : String.join(", ", completed),
                    failure);
        }
        completed.add(result);
    }
}
