package io.github.multipaxos.testkit.deep;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestExecutionResult.Status;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Leaves out the classes and models whose results are kept, and notes the results of the others.
 * JUnit finds the filter and the listener as services, and the condition by {@link ModelChecks}.
 */
public final class Resumption
    implements PostDiscoveryFilter, ExecutionCondition, TestExecutionListener {

  static final String MODEL = "model";

  /** The id of a top-level class has one segment for the engine, and one for itself. */
  private static final int CLASS_DEPTH = 2;

  private final Optional<Journal> journal;

  /** Whether all has passed so far. A piece has no entry until a test in it passes or fails. */
  private final Map<Piece, Boolean> verdicts = new ConcurrentHashMap<>();

  private final Set<Piece> ended = ConcurrentHashMap.newKeySet();

  /** Creates one that does nothing unless {@code .ci/deep} has named a journal. */
  public Resumption() {
    journal = Journal.current();
  }

  Resumption(Journal journal) {
    this.journal = Optional.of(journal);
  }

  @Override
  public FilterResult apply(TestDescriptor test) {
    return FilterResult.includedIf(!isKept(test.getUniqueId(), ""));
  }

  /** A filter cannot see the cases of a parameterized test, so models are skipped here. */
  @Override
  public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
    UniqueId id = UniqueId.parse(context.getUniqueId());
    return context.getTestMethod().isPresent() && isKept(id, model(id, context.getDisplayName()))
        ? ConditionEvaluationResult.disabled("passed in an earlier run")
        : ConditionEvaluationResult.enabled("has to run");
  }

  @Override
  public void executionStarted(TestIdentifier test) {
    ownPiece(test).ifPresent(it -> journal.orElseThrow().started(it));
  }

  @Override
  public void executionSkipped(TestIdentifier test, String reason) {
    if (ownPiece(test).filter(it -> journal.orElseThrow().isKept(it)).isPresent()) {
      count(piece(test.getUniqueIdObject(), ""), true);
    }
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    Optional<Piece> own = ownPiece(test);
    boolean hasPassed = test.isTest() && result.getStatus() == Status.SUCCESSFUL;
    if (hasPassed || result.getStatus() == Status.FAILED) {
      count(piece(test.getUniqueIdObject(), ""), hasPassed);
      count(own, hasPassed);
    }
    own.ifPresent(this::note);
    if (test.getParentId().isEmpty() && result.getStatus() == Status.FAILED) {
      // The engine has failed outside of all classes, and any of them may be the cause.
      ended.forEach(it -> journal.orElseThrow().ended(it, false));
    }
  }

  private void count(Optional<Piece> piece, boolean hasPassed) {
    piece.ifPresent(it -> verdicts.merge(it, hasPassed, Boolean::logicalAnd));
  }

  private void note(Piece piece) {
    ended.add(piece);
    Boolean hasPassed = verdicts.remove(piece);
    if (hasPassed == null) {
      journal.orElseThrow().skipped(piece);
    } else {
      journal.orElseThrow().ended(piece, hasPassed);
    }
  }

  /** Returns the piece that begins and ends with this test or container, if there is one. */
  private Optional<Piece> ownPiece(TestIdentifier test) {
    UniqueId id = test.getUniqueIdObject();
    if (test.isTest() && test.getTags().contains(TestTag.create(MODEL))) {
      return piece(id, model(id, test.getDisplayName()));
    }
    return id.getSegments().size() == CLASS_DEPTH ? piece(id, "") : Optional.empty();
  }

  private boolean isKept(UniqueId id, String item) {
    return piece(id, item).filter(it -> journal.orElseThrow().isKept(it)).isPresent();
  }

  private Optional<Piece> piece(UniqueId id, String item) {
    return id.getSegments().size() < CLASS_DEPTH
        ? Optional.empty()
        : journal.map(it -> it.piece(id.getSegments().get(CLASS_DEPTH - 1).getValue(), item));
  }

  private static String model(UniqueId id, String displayName) {
    return id.getSegments().get(CLASS_DEPTH).getValue() + " " + displayName;
  }
}
