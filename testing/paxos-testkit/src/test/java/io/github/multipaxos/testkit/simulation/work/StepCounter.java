package io.github.multipaxos.testkit.simulation.work;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Loads the simulator and the library again, and counts the calls and loop iterations in the
 * package {@code protocol} during each step of a replica. The simulator itself contains no hooks
 * for that. Public, because the loaded classes are in another runtime package. Used by one thread.
 */
public final class StepCounter extends ClassLoader {

  private static final String ROOT = "io.github.multipaxos.";
  private static final String COUNTED = ROOT + "protocol.";
  private static final String CORE = COUNTED + "ProtocolCore";
  private static final String SELF = StepCounter.class.getName();

  private static List<?> events = List.of();
  private static long count;

  private StepCounter() {
    super(StepCounter.class.getClassLoader());
  }

  /** Returns a run in which the work of each step is counted. */
  public static LongUnaryOperator newRun() throws ReflectiveOperationException {
    Class<?> run = new StepCounter().loadClass(CountedRun.class.getName());
    return (LongUnaryOperator) run.getDeclaredConstructor().newInstance();
  }

  /** Begins a step with these events. */
  public static void begin(List<?> taken) {
    events = taken;
    count = 0;
  }

  /** Counts a call or an iteration. */
  public static void add() {
    count++;
  }

  /** Returns the events of the last step. */
  public static List<?> events() {
    return events;
  }

  /** Returns the number of calls and iterations since the last step began. */
  public static long count() {
    return count;
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    if (!name.startsWith(ROOT) || name.equals(SELF)) {
      return super.loadClass(name, resolve);
    }
    synchronized (getClassLoadingLock(name)) {
      Class<?> loaded = findLoadedClass(name);
      return loaded != null ? loaded : define(name);
    }
  }

  private Class<?> define(String name) throws ClassNotFoundException {
    try (InputStream in = getResourceAsStream(name.replace('.', '/') + ".class")) {
      if (in == null) {
        throw new ClassNotFoundException(name);
      }
      byte[] code = name.startsWith(COUNTED) ? counting(name, in) : in.readAllBytes();
      return defineClass(name, code, 0, code.length);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static byte[] counting(String name, InputStream in) throws IOException {
    ClassReader reader = new ClassReader(in);
    ClassWriter writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
    reader.accept(new CountingVisitor(writer, name.equals(CORE)), 0);
    return writer.toByteArray();
  }

  private static final class CountingVisitor extends ClassVisitor {
    private final boolean isReplica;

    CountingVisitor(ClassVisitor next, boolean isReplica) {
      super(Opcodes.ASM9, next);
      this.isReplica = isReplica;
    }

    @Override
    public @Nullable MethodVisitor visitMethod(
        int access,
        String name,
        String descriptor,
        @Nullable String signature,
        String @Nullable [] exceptions) {
      MethodVisitor next = super.visitMethod(access, name, descriptor, signature, exceptions);
      boolean isStep = isReplica && name.equals("step");
      return next == null ? null : new CountingMethodVisitor(next, isStep);
    }
  }

  private static final class CountingMethodVisitor extends MethodVisitor {
    private final boolean isStep;
    private final Set<Label> passed = new HashSet<>();

    CountingMethodVisitor(MethodVisitor next, boolean isStep) {
      super(Opcodes.ASM9, next);
      this.isStep = isStep;
    }

    private void call(String method, String descriptor) {
      String owner = SELF.replace('.', '/');
      super.visitMethodInsn(Opcodes.INVOKESTATIC, owner, method, descriptor, false);
    }

    @Override
    public void visitCode() {
      super.visitCode();
      if (isStep) {
        super.visitVarInsn(Opcodes.ALOAD, 1);
        call("begin", "(Ljava/util/List;)V");
      }
      call("add", "()V");
    }

    @Override
    public void visitLabel(Label label) {
      passed.add(label);
      super.visitLabel(label);
    }

    @Override
    public void visitJumpInsn(int opcode, Label label) {
      if (passed.contains(label)) { // a jump backwards
        call("add", "()V");
      }
      super.visitJumpInsn(opcode, label);
    }
  }
}
