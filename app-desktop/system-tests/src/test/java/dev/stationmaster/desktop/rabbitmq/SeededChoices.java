package dev.stationmaster.desktop.rabbitmq;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

/// The random decisions of one seed.
final class SeededChoices {
    private final SplittableRandom random;
    private final Set<ScenarioFeature> features = EnumSet.noneOf(ScenarioFeature.class);

    SeededChoices(long seed, Set<ScenarioFeature> excluded) {
        random = new SplittableRandom(seed);
        for (ScenarioFeature feature : ScenarioFeature.values()) {
            if (percent(feature == ScenarioFeature.DEAD_LETTERS ? 75 : 45) && !excluded.contains(feature)) {
                features.add(feature);
            }
        }
    }

    boolean has(ScenarioFeature feature) {
        return features.contains(feature);
    }

    /// Returns true with the given probability if the seed has the feature, and otherwise false.
    boolean uses(ScenarioFeature feature, int percent) {
        return has(feature) && percent(percent);
    }

    boolean percent(int percent) {
        return random.nextInt(100) < percent;
    }

    int between(int fromInclusive, int toInclusive) {
        return random.nextInt(fromInclusive, toInclusive + 1);
    }

    <T> T oneOf(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }
}
