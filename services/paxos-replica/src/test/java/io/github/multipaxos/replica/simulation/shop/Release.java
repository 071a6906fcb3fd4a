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
    /** Deletes the migrations, the emptied tables and the fax of the customers. */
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
    /** A release that removes the fax of the customers also writes their cities in capitals. */
    HIDDEN_CHANGE,

    /** A ticket, which is of no type that the library knows, has another number. */
    OTHER_TICKET,

    /** A component of a result has another default value. */
    MISREAD_RESULT,

    /** A component of the events has another default value. */
    MISREAD_EVENT,

    /** The clean-up is deployed before the migrations have ended. */
    EARLY_CLEAN_UP;

    public boolean fits(Stage stage) {
      return switch (this) {
        case NONE -> false;
        case CHANGED_RESULT, LOST_ROWS, OTHER_TICKET, MISREAD_EVENT -> true;
        case FORGOTTEN_VERSION, MISREAD_RESULT -> stage == Stage.FEES;
        case WRONG_BRANCH -> stage == Stage.CLEAN;
        case DROPPED_TABLE, HIDDEN_CHANGE -> stage == Stage.WITHDRAWALS || stage == Stage.FEES;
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

  /** Returns a new state machine. A mistake has a class of its own, as it has other code. */
  public Shop<?, ?> create(Meter meter) {
    return switch (mistake) {
      case DROPPED_TABLE -> new Shops.WithoutDocuments(this, meter);
      case HIDDEN_CHANGE -> new Shops.Trimmed(this, meter);
      case MISREAD_RESULT -> new Shops.Retyped(this, meter);
      case EARLY_CLEAN_UP -> new Shops.Clean(of(Stage.CLEAN), meter);
      case NONE ->
          switch (stage) {
            case FIRST -> new Shops.First(this, meter);
            case RESHAPED -> new Shops.Reshaped(this, meter);
            case WITHDRAWALS, FEES -> new Shops.Extended(this, meter);
            case MIGRATING -> new Shops.Migrating(this, meter);
            case CLEAN -> new Shops.Clean(this, meter);
          };
      default ->
          switch (stage) {
            case FIRST -> new Shops.First(this, meter) {};
            case RESHAPED -> new Shops.Reshaped(this, meter) {};
            case WITHDRAWALS, FEES -> new Shops.Extended(this, meter) {};
            case MIGRATING -> new Shops.Migrating(this, meter) {};
            case CLEAN -> new Shops.Clean(this, meter) {};
          };
    };
  }

  /** Returns the query for the terms, with the classes of this release. */
  public Object showTerms() {
    return mistake == Mistake.MISREAD_RESULT
        ? new Requests.Retyped.ShowTerms()
        : new Requests.ShowTerms();
  }

  @Override
  public String toString() {
    return isCorrect() ? stage.name() : stage + " with " + mistake;
  }
}
