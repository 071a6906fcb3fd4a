package io.github.multipaxos.benchmarks.tables;

import io.github.multipaxos.Codec;
import io.github.multipaxos.benchmarks.paxos.Order;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;

/** A codec written for one record, with the bytes that {@code CborCodec} gives it as an order. */
final class PlaceCodec implements Codec<Order> {

  private static final int NEGATIVE = 0x20;
  private static final int TEXT = 0x60;

  private static final byte[] NOTE = constant("8265506c616365a5", "note");
  private static final byte[] CENTS = constant("", "cents");
  private static final byte[] ARTICLE = constant("", "article");
  private static final byte[] CUSTOMER = constant("", "customer");
  private static final byte[] QUANTITY = constant("", "quantity");

  /** The size of the names and of the longest possible heads of the five values. */
  private static final int FRAME_BYTES = 90;

  private static byte[] constant(String hexBefore, String name) {
    ByteBuffer out = ByteBuffer.allocate(FRAME_BYTES).put(HexFormat.of().parseHex(hexBefore));
    putText(out, name.getBytes(StandardCharsets.UTF_8));
    return Arrays.copyOf(out.array(), out.position());
  }

  @Override
  public byte[] encode(Order order) {
    Order.Place place = (Order.Place) order;
    byte[] note = place.note().getBytes(StandardCharsets.UTF_8);
    byte[] article = place.article().getBytes(StandardCharsets.UTF_8);
    ByteBuffer out = ByteBuffer.allocate(FRAME_BYTES + note.length + article.length);
    putText(out.put(NOTE), note);
    putNumber(out.put(CENTS), place.cents());
    putText(out.put(ARTICLE), article);
    putNumber(out.put(CUSTOMER), place.customer());
    putNumber(out.put(QUANTITY), place.quantity());
    return Arrays.copyOf(out.array(), out.position());
  }

  @Override
  public Order decode(ByteBuffer bytes) {
    ByteBuffer in = bytes.duplicate();
    String note = text(after(in, NOTE));
    long cents = number(after(in, CENTS));
    String article = text(after(in, ARTICLE));
    long customer = number(after(in, CUSTOMER));
    int quantity = Math.toIntExact(number(after(in, QUANTITY)));
    return new Order.Place(customer, article, quantity, cents, note);
  }

  private static void putText(ByteBuffer out, byte[] text) {
    putHead(out, TEXT, text.length);
    out.put(text);
  }

  private static void putNumber(ByteBuffer out, long value) {
    putHead(out, value < 0 ? NEGATIVE : 0, value < 0 ? ~value : value);
  }

  private static void putHead(ByteBuffer out, int type, long value) {
    if (value < 24) {
      out.put((byte) (type | (int) value));
    } else if (value < 1 << 8) {
      out.put((byte) (type | 24)).put((byte) value);
    } else if (value < 1 << 16) {
      out.put((byte) (type | 25)).putShort((short) value);
    } else if (value < 1L << 32) {
      out.put((byte) (type | 26)).putInt((int) value);
    } else {
      out.put((byte) (type | 27)).putLong(value);
    }
  }

  private static ByteBuffer after(ByteBuffer in, byte[] expected) {
    for (byte each : expected) {
      if (in.get() != each) {
        throw new IllegalArgumentException("unexpected byte before position " + in.position());
      }
    }
    return in;
  }

  private static String text(ByteBuffer in) {
    byte[] text = new byte[Math.toIntExact(argument(in, in.get()))];
    in.get(text);
    return new String(text, StandardCharsets.UTF_8);
  }

  private static long number(ByteBuffer in) {
    byte head = in.get();
    return (head & NEGATIVE) == 0 ? argument(in, head) : ~argument(in, head);
  }

  private static long argument(ByteBuffer in, byte head) {
    return switch (head & 31) {
      case 24 -> Byte.toUnsignedLong(in.get());
      case 25 -> Short.toUnsignedLong(in.getShort());
      case 26 -> Integer.toUnsignedLong(in.getInt());
      case 27 -> in.getLong();
      default -> head & 31;
    };
  }
}
