package io.github.multipaxos.model;

/**
 * The entry of one member in a {@link ClusterConfiguration}.
 *
 * @param kind whether the member votes now, and whether it votes after the change in progress
 * @param address {@code host:port}, to which the other members connect; empty if they know the
 *     address only from their own settings. An address in the settings of a node takes precedence
 *     over this one
 * @param incarnation the id of the data directory that the member must use in order to vote; 0 if
 *     none is recorded, as for an initial member, whose directory the peers confirm in their
 *     handshakes (rule N4)
 * @param settings the settings of a voter; {@link VoterSettings#DEFAULT} for a learner
 */
public record ConfiguredMember(
    Kind kind, String address, long incarnation, VoterSettings settings) {

  /** The maximum length of an address, in characters. */
  public static final int MAX_ADDRESS = 300;

  /** The voting status of a member. */
  public enum Kind {
    /** A member that votes now, and remains a voter after any change in progress. */
    VOTER(true),
    /** A read replica, which applies all committed entries but does not vote. */
    LEARNER(false),
    /**
     * A future voter that is still catching up and does not vote yet. Once the member has caught
     * up, a second configuration change makes it a voter.
     */
    JOINING(false),
    /** A voter that is being removed. It keeps voting until the joining members have caught up. */
    LEAVING(true);

    private final boolean votes;

    Kind(boolean votes) {
      this.votes = votes;
    }

    /** Returns whether a member of this kind votes now. */
    public boolean votes() {
      return votes;
    }

    /**
     * Returns whether the member is joining or leaving: its right to vote changes when the
     * membership change in progress completes.
     */
    boolean isTransitional() {
      return this == JOINING || this == LEAVING;
    }
  }

  /** Creates a member with {@link VoterSettings#DEFAULT}. */
  public ConfiguredMember(Kind kind, String address, long incarnation) {
    this(kind, address, incarnation, VoterSettings.DEFAULT);
  }

  /** Checks the length of the address, and that a learner has no voter settings. */
  public ConfiguredMember {
    if (kind == Kind.LEARNER && !settings.equals(VoterSettings.DEFAULT)) {
      throw new IllegalArgumentException("a learner does not vote, so it cannot have " + settings);
    }
    if (address.length() > MAX_ADDRESS) {
      throw new IllegalArgumentException(
          "address of " + address.length() + " characters; the limit is " + MAX_ADDRESS);
    }
  }

  /** Returns a copy with the given kind. */
  public ConfiguredMember as(Kind other) {
    return new ConfiguredMember(
        other, address, incarnation, other == Kind.LEARNER ? VoterSettings.DEFAULT : settings);
  }

  /** Returns a copy with the given address. */
  public ConfiguredMember at(String other) {
    return new ConfiguredMember(kind, other, incarnation, settings);
  }

  /**
   * Returns a copy that is a voter, bound to the data directory with the given id (incarnation).
   */
  public ConfiguredMember votingWith(long directory) {
    return new ConfiguredMember(Kind.VOTER, address, directory, settings);
  }

  /** Returns a copy with the given voter settings. */
  public ConfiguredMember with(VoterSettings other) {
    return new ConfiguredMember(kind, address, incarnation, other);
  }

  /**
   * Returns whether this member is a witness: a current or future voter without a state machine.
   */
  public boolean isWitness() {
    return settings.isWitness();
  }
}
