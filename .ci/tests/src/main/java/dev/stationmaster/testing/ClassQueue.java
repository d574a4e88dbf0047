package dev.stationmaster.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Lets several JVMs share one list of test classes: a class runs in the first JVM that reaches it.
///
/// A JVM claims a class by creating a file in the directory that the configuration parameter `stationmaster.claims`
/// names. JUnit loads this class as a service when `./verify` enables it.
public final class ClassQueue implements ExecutionCondition {
    static final String CLAIMS_DIRECTORY = "stationmaster.claims";
    static final String CLAIMED_ELSEWHERE = "another JVM runs this class";

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        boolean isTopLevelClass = context.getParent().orElseThrow().equals(context.getRoot());
        if (!isTopLevelClass) {
            return ConditionEvaluationResult.enabled("its class is claimed");
        }
        Path claims =
                Path.of(context.getConfigurationParameter(CLAIMS_DIRECTORY).orElseThrow());
        try {
            Files.createDirectories(claims);
            Files.createFile(claims.resolve(context.getRequiredTestClass().getName()));
            return ConditionEvaluationResult.enabled("claimed");
        } catch (FileAlreadyExistsException _) {
            return ConditionEvaluationResult.disabled(CLAIMED_ELSEWHERE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
