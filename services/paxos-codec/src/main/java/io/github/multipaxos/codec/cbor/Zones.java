package io.github.multipaxos.codec.cbor;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.io.ObjectStreamConstants;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import org.jspecify.annotations.Nullable;

/**
 * Parses zones and zoned times to the same value on every node. The factories of {@code java.time}
 * consult the time zone database, which differs between JDK updates: they refuse an unknown zone,
 * and refuse or shift a time whose offset has changed. Only deserialization takes the parts as they
 * are, so in these cases this class builds the documented serialized form from the parsed parts.
 */
final class Zones {

  private static final String SERIAL_CLASS = "java.time.Ser";
  private static final long SERIAL_VERSION = -7683839454370182990L;
  private static final int ZONED_DATE_TIME = 6;
  private static final int ZONE_REGION = 7;
  private static final int OFFSET_IN_SECONDS = 127;

  private Zones() {}

  /** Parses what {@link ZoneId#toString} returns. */
  static ZoneId parseZone(String id) {
    try {
      return ZoneId.of(id);
    } catch (DateTimeException unknown) {
      return (ZoneId) assemble(null, id);
    }
  }

  /** Parses what {@link ZonedDateTime#toString} returns. */
  static ZonedDateTime parseTime(String text) {
    int bracket = text.indexOf('[');
    if (bracket < 0 || !text.endsWith("]")) {
      return OffsetDateTime.parse(text).toZonedDateTime();
    }
    OffsetDateTime time = OffsetDateTime.parse(text.substring(0, bracket));
    String id = text.substring(bracket + 1, text.length() - 1);
    try {
      return ZonedDateTime.ofStrict(time.toLocalDateTime(), time.getOffset(), ZoneId.of(id));
    } catch (DateTimeException otherRules) {
      return (ZonedDateTime) assemble(time, id);
    }
  }

  /** Returns the time in the zone, or the zone alone if there is no time. */
  @SuppressWarnings("BanSerializableRead") // the stream is built here, and names one fixed class
  private static Object assemble(@Nullable OffsetDateTime time, String id) {
    try (ObjectInputStream in =
        new ObjectInputStream(new ByteArrayInputStream(stream(content(time, id))))) {
      // A filter of the process must not make this node differ from the others.
      in.setObjectInputFilter(info -> ObjectInputFilter.Status.ALLOWED);
      return in.readObject();
    } catch (IOException | ClassNotFoundException e) {
      throw new DateTimeException("the zone cannot be read: " + e, e);
    }
  }

  private static byte[] content(@Nullable OffsetDateTime time, String id) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    if (time != null) {
      out.writeByte(ZONED_DATE_TIME);
      out.writeInt(time.getYear());
      out.writeByte(time.getMonthValue());
      out.writeByte(time.getDayOfMonth());
      out.writeByte(time.getHour());
      out.writeByte(time.getMinute());
      out.writeByte(time.getSecond());
      out.writeInt(time.getNano());
      out.writeByte(OFFSET_IN_SECONDS);
      out.writeInt(time.getOffset().getTotalSeconds());
    }
    out.writeByte(ZONE_REGION);
    out.writeUTF(id);
    return bytes.toByteArray();
  }

  private static byte[] stream(byte[] content) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    out.writeShort(ObjectStreamConstants.STREAM_MAGIC);
    out.writeShort(ObjectStreamConstants.STREAM_VERSION);
    out.writeByte(ObjectStreamConstants.TC_OBJECT);
    out.writeByte(ObjectStreamConstants.TC_CLASSDESC);
    out.writeUTF(SERIAL_CLASS);
    out.writeLong(SERIAL_VERSION);
    out.writeByte(ObjectStreamConstants.SC_EXTERNALIZABLE | ObjectStreamConstants.SC_BLOCK_DATA);
    out.writeShort(0); // no fields
    out.writeByte(ObjectStreamConstants.TC_ENDBLOCKDATA);
    out.writeByte(ObjectStreamConstants.TC_NULL); // no superclass
    out.writeByte(ObjectStreamConstants.TC_BLOCKDATALONG);
    out.writeInt(content.length);
    out.write(content);
    out.writeByte(ObjectStreamConstants.TC_ENDBLOCKDATA);
    return bytes.toByteArray();
  }
}
