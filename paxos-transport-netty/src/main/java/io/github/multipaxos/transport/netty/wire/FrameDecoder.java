package io.github.multipaxos.transport.netty.wire;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.Parser;
import com.google.protobuf.UnsafeByteOperations;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.transport.netty.proto.Wire;
import java.io.IOException;
import java.util.Arrays;

/**
 * Decodes frame bodies. For any input, the decoder either returns a frame or throws a {@link
 * MalformedFrameException}. Unknown fields are skipped, and not kept.
 */
public final class FrameDecoder {

  private static final int MAX_DEPTH = 16; // the schema needs 5

  private static final Parser<Wire.Frame> PARSER =
      DiscardUnknownFieldsParser.wrap(Wire.Frame.parser());

  private final int maxParts;

  /**
   * Creates a decoder for bodies of up to {@code maxBodyBytes}. To bound memory use, the number of
   * parts (commands, decrees, votes and so on) in a body is limited to {@code max(64, maxBodyBytes
   * / 16)}.
   */
  public FrameDecoder(int maxBodyBytes) {
    this.maxParts = Math.max(64, maxBodyBytes / 16);
  }

  /**
   * Encodes and decodes a frame. The calling thread, and not an event loop, then loads protobuf's
   * classes, or finds that they are missing.
   */
  public static void loadClasses() throws MalformedFrameException {
    byte[] frame = EncodedFrame.of(new Message.TimeoutNow(Ballot.NONE)).toArray();
    new FrameDecoder(0).decode(Arrays.copyOfRange(frame, FrameReader.HEADER_BYTES, frame.length));
  }

  /**
   * Decodes one frame body. Flat lists of commands and parts of snapshots are views of {@code
   * body}, so the caller must not modify the array afterwards.
   *
   * @throws MalformedFrameException if the bytes are not a valid frame in a wire protocol version
   *     that this release supports
   */
  public Frame decode(byte[] body) throws MalformedFrameException {
    PartLimit parts = new PartLimit(maxParts);
    Message common = CommonFrames.decode(body);
    if (common == null) {
      return decodeAny(body, parts);
    }
    if (common instanceof Message.Accept accept
        && accept.decree() instanceof Decree.CommandBatch batch) {
      parts.count(batch.commandList().size());
    }
    return new Frame.MessageFrame(common);
  }

  /** Decodes with the generated classes. */
  static Frame decodeAny(byte[] body, PartLimit parts) throws MalformedFrameException {
    Wire.Frame frame = parse(body, parts);
    try {
      return new FromProtobuf(parts).frame(frame);
    } catch (IllegalArgumentException e) {
      throw new MalformedFrameException("an invalid value: " + e.getMessage(), e);
    }
  }

  private static Wire.Frame parse(byte[] body, PartLimit parts) throws MalformedFrameException {
    try {
      parts.countIn(body);
      // Aliasing takes effect only for a source that protobuf knows to be immutable.
      CodedInputStream in = UnsafeByteOperations.unsafeWrap(body).newCodedInput();
      in.enableAliasing(true);
      in.setRecursionLimit(MAX_DEPTH);
      Wire.Frame frame = PARSER.parseFrom(in);
      in.checkLastTagWas(0); // the parser also stops at the end of a group that never began
      return frame;
    } catch (MalformedFrameException e) {
      throw e;
    } catch (IOException e) {
      throw new MalformedFrameException("a frame that is not protobuf: " + e.getMessage(), e);
    } catch (StackOverflowError e) { // protobuf-java before 3.25.5 skips groups of any depth
      throw new MalformedFrameException("a frame whose fields are nested too deeply", e);
    }
  }
}
