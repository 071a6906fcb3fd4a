package io.github.multipaxos.replica.simulation.shop;

import java.util.stream.Stream;

/** A release of the shop. */
public record Release(Stage stage, Mistake mistake) {

  /** The chain of releases. */
  public enum Stage {
    FIRST,
    /** Renames a component of the customers, and adds one. */
    RESHAPED,
    /** Adds a command. */
    WITHDRAWALS,
    /** Charges for transfers from command version 2 on. */
    FEES,
    /** Fills two components, changes a type and changes a key, in command version 3. */
    MIGRATING,
    /** Deletes the migrations and the emptied tables. */
    CLEAN;

    public boolean has(Stage feature) {
      return compareTo(feature) >= 0;
    }

    public Stage next() {
      return Stream.of(values()).filter(it -> !has(it)).findFirst().orElse(CLEAN);
    }
  }

  /** What a developer may get wrong. */
  public enum Mistake {
    NONE,
    /** A deposit returns the balance before it. */
    CHANGED_RESULT,
    /** Transfers cost the fee in every command version. */
    FORGOTTEN_VERSION,
    /** The clean-up has kept the branch that writes a customer without a domain. */
    WRONG_BRANCH,
    /** Some registrations are not stored, and the release raises {@code digestVersion()}. */
    LOST_ROWS,
    /** The documents are listed as removed, although the table has rows. */
    DROPPED_TABLE,
    /** The clean-up is deployed before the migrations have ended. */
    EARLY_CLEAN_UP;

    public boolean fits(Stage stage) {
      return switch (this) {
        case NONE -> false;
        case CHANGED_RESULT, LOST_ROWS -> true;
        case FORGOTTEN_VERSION -> stage == Stage.FEES;
        case WRONG_BRANCH -> stage == Stage.CLEAN;
        case DROPPED_TABLE -> stage == Stage.WITHDRAWALS || stage == Stage.FEES;
        case EARLY_CLEAN_UP -> stage == Stage.MIGRATING;
      };
    }
  }

  public static Release of(Stage stage) {
    return new Release(stage, Mistake.NONE);
  }

  public boolean isCorrect() {
    return mistake == Mistake.NONE;
  }

  /** Returns a new state machine. */
  public Shop<?, ?> create(Meter meter) {
    if (mistake == Mistake.DROPPED_TABLE) {
      return new Shops.WithoutDocuments(this, meter);
    } else if (mistake == Mistake.EARLY_CLEAN_UP) {
      return new Shops.Clean(of(Stage.CLEAN), meter);
    }
    return switch (stage) {
      case FIRST -> new Shops.First(this, meter);
      case RESHAPED -> new Shops.Reshaped(this, meter);
      case WITHDRAWALS, FEES -> new Shops.Extended(this, meter);
      case MIGRATING -> new Shops.Migrating(this, meter);
      case CLEAN -> new Shops.Clean(this, meter);
    };
  }

  @Override
  public String toString() {
    return isCorrect() ? stage.name() : stage + " with " + mistake;
  }
}
