package io.github.multipaxos.rocksdb;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.rocksdb.RocksDB;

/** Skips tests where RocksDB does not run. They have the tag of the profile that builds them. */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Tag("full")
@ExtendWith(NeedsRocksDb.Condition.class)
public @interface NeedsRocksDb {

  /** Tries the native library once: after a link error, a second try would wait for the first. */
  final class Condition implements ExecutionCondition {
    private static final ConditionEvaluationResult RESULT = load();

    private static ConditionEvaluationResult load() {
      try {
        RocksDB.loadLibrary();
        return ConditionEvaluationResult.enabled("RocksDB is loaded");
      } catch (RuntimeException | LinkageError e) {
        String reason = "rocksdbjni has no native library that runs on this platform: " + e;
        System.err.println(reason);
        return ConditionEvaluationResult.disabled(reason);
      }
    }

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
      return RESULT;
    }
  }
}
