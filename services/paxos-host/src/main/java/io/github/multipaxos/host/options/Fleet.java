package io.github.multipaxos.host.options;

import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.identity.FleetName;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.text.parse.TextFile;
import io.github.multipaxos.text.parse.Values;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The settings {@code fleet.*}, which all hosts share, with the latest size. Thread-safe. */
public final class Fleet {

  /** A joining replica knows only itself, which does not do in larger clusters. */
  static final int MAX_SIZE = 15;

  private static final int MAX_FILE_BYTES = 256;
  private static final String ORDINAL = "{}";

  private final String template;
  private final int self;
  private final @Nullable Path file;
  private final boolean neverBootstraps;
  private volatile int size;
  private volatile Optional<String> problem = Optional.empty();

  /** Throws an {@link IllegalArgumentException} if a setting is missing, invalid or excluded. */
  public Fleet(Settings settings) throws IOException {
    settings.refuse(
        key -> key.matches("(groups\\..*\\.)?(id|members|join|join-as|generation|lost|existing)"),
        "contradicts "
            + settings.nameOf("fleet.address")
            + ", because a fleet finds its own members; remove it");
    template =
        settings
            .get("fleet.address", Fleet::requireTemplate)
            .orElseThrow(() -> missing(settings, "fleet.address", "kv-{}.kv.shop.svc:7001"));
    self =
        settings
            .get("fleet.self", it -> hostNamed(it, template))
            .orElseThrow(() -> missing(settings, "fleet.self", "kv-2, the name of the pod"));
    neverBootstraps = !settings.get("bootstrap", Values::bool).orElse(true);
    file = settings.path("fleet.size-file").orElse(null);
    if (file == null) {
      size =
          settings
              .get("fleet.size", Fleet::parseSize)
              .orElseThrow(
                  () ->
                      missing(
                          settings,
                          "fleet.size",
                          "3, or set " + settings.nameOf("fleet.size-file")));
    } else {
      settings.refuse(
          key -> key.equals("fleet.size"),
          "contradicts " + settings.nameOf("fleet.size-file") + "; remove one of them");
      size = read(file);
    }
    addressOf(template, Math.max(self, size));
  }

  private static IllegalArgumentException missing(Settings settings, String key, String example) {
    return new IllegalArgumentException(
        "a fleet needs " + settings.nameOf(key) + "; set it to a value such as " + example);
  }

  private static String requireTemplate(String text) {
    if (!text.contains(ORDINAL)) {
      throw new IllegalArgumentException(
          "expected an address with {} for the ordinal of a host, such as"
              + " kv-{}.kv.shop.svc:7001");
    }
    addressOf(text, 1);
    return text;
  }

  private static int hostNamed(String name, String template) {
    int ordinal = FleetName.ordinal(name, template);
    if (ordinal >= ReplicaIds.MAX_HOST) {
      throw new IllegalArgumentException("expected an ordinal below " + ReplicaIds.MAX_HOST);
    }
    return ordinal + 1;
  }

  private static int parseSize(String text) {
    return (int) Values.number(text, 1, MAX_SIZE);
  }

  private static int read(Path file) throws IOException {
    String advice = "; it must hold the number of hosts, 1 to " + MAX_SIZE;
    if (!Files.isRegularFile(file) || Files.size(file) > MAX_FILE_BYTES) {
      throw new IOException("the size file " + file + " is missing, or no small file" + advice);
    }
    try {
      return parseSize(TextFile.read(file).strip().replaceFirst("^([\"'])(.*)\\1$", "$2"));
    } catch (IllegalArgumentException e) { // without the text, which may be a secret
      throw new IOException("the size file " + file + " is not valid" + advice);
    }
  }

  /** Reads the size file again. A bad one leaves the size as it is. */
  public void refresh() {
    if (file != null) {
      try {
        int next = read(file);
        addressOf(template, next);
        size = next;
        problem = Optional.empty();
      } catch (IOException | IllegalArgumentException e) {
        problem = Optional.of(e.getMessage() + ". The size stays " + size);
      }
    }
  }

  /** Returns why the size could not be read. */
  public Optional<String> problem() {
    return problem;
  }

  public int size() {
    return size;
  }

  /** Returns the hosts within the size. */
  public List<Integer> hosts() {
    return IntStream.rangeClosed(1, size).boxed().toList();
  }

  /** Returns whether hosts that vote in no group must not found one, even with a permit (F3). */
  public boolean neverBootstraps() {
    return neverBootstraps;
  }

  public Member self() {
    return addressOf(template, self);
  }

  /** Returns the address of a host; empty if the template gives none, such as for a high port. */
  Optional<String> addressOf(int host) {
    try {
      return Optional.of(addressOf(template, host).address());
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private static Member addressOf(String template, int host) {
    return Member.parse(NodeId.of(host), template.replace(ORDINAL, Integer.toString(host - 1)));
  }

  /** Returns replicas with the addresses of their hosts. */
  public Members membersOf(Collection<NodeId> replicas) {
    return Members.of(
        replicas.stream()
            .map(it -> Member.parse(it, addressOf(template, ReplicaIds.hostOf(it)).address()))
            .toList());
  }
}
