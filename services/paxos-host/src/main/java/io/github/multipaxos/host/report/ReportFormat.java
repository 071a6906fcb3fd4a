package io.github.multipaxos.host.report;

import io.github.multipaxos.host.options.GroupNames;
import io.github.multipaxos.host.report.Report.Entry;
import io.github.multipaxos.host.report.Report.State;
import io.github.multipaxos.log.tool.StoredReplica;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Boots;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.KnownPeer;
import io.github.multipaxos.model.LogPosition;
import io.github.multipaxos.model.NodeId;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Encodes a {@link Report}. Each element of a list begins with its length, and a reader ignores
 * what follows the fields that it knows, so that later releases can add some.
 */
public final class ReportFormat {

  private static final int VERSION = 1;

  private static final List<State> STATES =
      List.of(State.BLANK, State.EMPTY, State.NOTED, State.DATA);

  private interface Writer<T> {
    void write(DataOutputStream out, T value) throws IOException;
  }

  private interface Reader<T> {
    T read(DataInputStream in) throws IOException;
  }

  private ReportFormat() {}

  public static byte[] encode(Report report) throws IOException {
    return bytesOf(report, ReportFormat::writeReport);
  }

  /** Throws if the bytes are no report of this format, or name a group that cannot exist. */
  public static Report decode(byte[] bytes, ClusterId cluster) throws IOException {
    try {
      DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
      if (in.readUnsignedByte() != VERSION) {
        throw new IOException("it runs a later release");
      }
      return new Report(
          in.readBoolean(),
          in.readBoolean(),
          new TreeSet<>(readList(in, it -> readName(it, cluster))),
          readMap(in, it -> Map.entry(readName(it, cluster), readEntry(it))));
    } catch (EOFException | IllegalArgumentException | IndexOutOfBoundsException e) {
      throw new IOException("its report is malformed", e);
    }
  }

  private static void writeReport(DataOutputStream out, Report report) throws IOException {
    out.writeByte(VERSION);
    out.writeBoolean(report.isRestored());
    out.writeBoolean(report.mustRestart());
    writeList(out, report.withData(), DataOutputStream::writeUTF);
    writeList(
        out,
        report.entries().entrySet(),
        (to, it) -> {
          to.writeUTF(it.getKey());
          writeEntry(to, it.getValue());
        });
  }

  /** The name becomes that of a file. */
  private static String readName(DataInputStream in, ClusterId cluster) throws IOException {
    String name = in.readUTF();
    GroupNames.check(cluster, name);
    return name;
  }

  private static void writeEntry(DataOutputStream out, Entry entry) throws IOException {
    out.writeByte(STATES.indexOf(entry.state()));
    out.writeBoolean(entry.isStarted());
    writeList(out, entry.founders(), DataOutputStream::writeInt);
    out.writeLong(entry.ticket());
    writeList(out, entry.replica().stream().toList(), ReportFormat::writeReplica);
    writeList(out, entry.led().stream().toList(), (to, it) -> to.write(it.toBytes().toArray()));
    writeList(
        out,
        entry.grants().entrySet(),
        (to, it) -> {
          to.writeLong(it.getKey());
          to.writeInt(it.getValue().value());
        });
    if (entry.isStuck() || entry.rival().isPresent()) { // a reader takes absent fields as unset
      out.writeBoolean(entry.isStuck());
      writeList(
          out,
          entry.rival().stream().toList(),
          (to, it) -> {
            to.writeLong(it.cluster());
            to.writeInt(it.host());
          });
    }
  }

  private static Entry readEntry(DataInputStream in) throws IOException {
    return new Entry(
        STATES.get(in.readUnsignedByte()),
        in.readBoolean(),
        readList(in, DataInputStream::readInt),
        in.readLong(),
        first(readList(in, ReportFormat::readReplica)),
        first(readList(in, it -> ClusterConfiguration.of(Bytes.wrap(it.readAllBytes())))),
        readMap(in, it -> Map.entry(it.readLong(), readId(it))),
        in.available() > 0 && in.readBoolean(),
        in.available() > 0
            ? first(
                readList(
                    in, it -> new Report.Rival(it.readLong(), NodeId.of(it.readInt()).value())))
            : Optional.empty());
  }

  private static void writeReplica(DataOutputStream out, StoredReplica replica) throws IOException {
    Identity identity = replica.identity();
    out.writeUTF(identity.cluster().name());
    out.writeInt(identity.node().value());
    out.writeLong(identity.incarnation());
    out.writeLong(identity.boot());
    out.writeShort(identity.boots().bootIds().size()); // no list: 1,024 groups must fit a report
    for (long bootId : identity.boots().bootIds()) {
      out.writeLong(bootId);
    }
    out.writeLong(identity.opened().ballot().counter());
    out.writeInt(identity.opened().ballot().node().value());
    out.writeLong(identity.opened().slot());
    writeList(out, replica.firstMembers(), (to, it) -> to.writeInt(it.value()));
    writeList(
        out,
        replica.peers().values(),
        (to, it) -> {
          to.writeInt(it.node().value());
          to.writeLong(it.incarnation());
        });
    out.writeBoolean(replica.isAdmitted());
    out.writeBoolean(replica.isRejected());
    out.writeBoolean(replica.isEmpty());
  }

  private static StoredReplica readReplica(DataInputStream in) throws IOException {
    return new StoredReplica(
        new Identity(
            new ClusterId(in.readUTF()),
            readId(in),
            in.readLong(),
            readBoots(in),
            new LogPosition(new Ballot(in.readLong(), readId(in)), in.readLong())),
        new TreeSet<>(readList(in, ReportFormat::readId)),
        readMap(
            in,
            it -> {
              NodeId peer = readId(it);
              return Map.entry(peer, new KnownPeer(peer, it.readLong(), 0, 0, LogPosition.NONE));
            }),
        in.readBoolean(),
        in.readBoolean(),
        in.readBoolean());
  }

  private static Boots readBoots(DataInputStream in) throws IOException {
    long boot = in.readLong();
    List<Long> ids = new ArrayList<>();
    for (int left = in.readUnsignedShort(); left > 0; left--) {
      ids.add(in.readLong());
    }
    return new Boots(boot, ids);
  }

  private static NodeId readId(DataInputStream in) throws IOException {
    int id = in.readInt();
    return id == 0 ? NodeId.NOBODY : NodeId.of(id);
  }

  private static <T> Optional<T> first(List<T> list) {
    return list.stream().findFirst();
  }

  private static <T> byte[] bytesOf(T value, Writer<T> writer) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    writer.write(new DataOutputStream(bytes), value);
    return bytes.toByteArray();
  }

  private static <T> void writeList(DataOutputStream out, Collection<T> values, Writer<T> writer)
      throws IOException {
    out.writeShort(values.size());
    for (T value : values) {
      byte[] bytes = bytesOf(value, writer);
      out.writeInt(bytes.length);
      out.write(bytes);
    }
  }

  private static <T> List<T> readList(DataInputStream in, Reader<T> reader) throws IOException {
    List<T> values = new ArrayList<>();
    for (int left = in.readUnsignedShort(); left > 0; left--) {
      int length = in.readInt();
      if (length < 0 || length > in.available()) {
        throw new EOFException();
      }
      values.add(reader.read(new DataInputStream(new ByteArrayInputStream(in.readNBytes(length)))));
    }
    return values;
  }

  private static <K extends Comparable<K>, V> SortedMap<K, V> readMap(
      DataInputStream in, Reader<Map.Entry<K, V>> reader) throws IOException {
    SortedMap<K, V> map = new TreeMap<>();
    readList(in, reader).forEach(it -> map.put(it.getKey(), it.getValue()));
    return map;
  }
}
