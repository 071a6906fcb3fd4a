package io.github.multipaxos.session;

/** Combines several numbers into one hash, in order. Not resistant to deliberate collisions. */
final class HashMixer {

  private long value;

  /**
   * Mixes a number into the hash, using the MurmurHash3 finalizer so that every input bit affects
   * every output bit.
   */
  HashMixer add(long more) {
    long mixed = (value ^ more) + 0x9E3779B97F4A7C15L;
    mixed = (mixed ^ mixed >>> 33) * 0xFF51AFD7ED558CCDL;
    mixed = (mixed ^ mixed >>> 33) * 0xC4CEB9FE1A85EC53L;
    value = mixed ^ mixed >>> 33;
    return this;
  }

  long value() {
    return value;
  }
}
