package io.github.multipaxos.protocol;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Loads the classes of this library again, with an instruction at the beginning of each method and
 * at each jump backwards that calls {@link #add}. The count is the same in every run, unlike the
 * time. Public, because the loaded classes are in another runtime package.
 */
public final class CountingClassLoader extends ClassLoader {

  private static final String ROOT = "io.github.multipaxos.";
  private static final String SELF = CountingClassLoader.class.getName();

  private static long count;

  CountingClassLoader() {
    super(CountingClassLoader.class.getClassLoader());
  }

  /** Counts a call or an iteration. Used by one thread. */
  public static void add() {
    count++;
  }

  /** Returns how many calls and iterations the task takes. */
  static long countOf(Runnable task) {
    long before = count;
    task.run();
    return count - before;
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
      ClassReader reader = new ClassReader(in);
      ClassWriter writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
      reader.accept(new CountingVisitor(writer), 0);
      byte[] code = writer.toByteArray();
      return defineClass(name, code, 0, code.length);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static final class CountingVisitor extends ClassVisitor {
    CountingVisitor(ClassVisitor next) {
      super(Opcodes.ASM9, next);
    }

    @Override
    public @Nullable MethodVisitor visitMethod(
        int access,
        String name,
        String descriptor,
        @Nullable String signature,
        String @Nullable [] exceptions) {
      MethodVisitor next = super.visitMethod(access, name, descriptor, signature, exceptions);
      return next == null ? null : new CountingMethodVisitor(next);
    }
  }

  private static final class CountingMethodVisitor extends MethodVisitor {
    private final Set<Label> passed = new HashSet<>();

    CountingMethodVisitor(MethodVisitor next) {
      super(Opcodes.ASM9, next);
    }

    private void add() {
      super.visitMethodInsn(Opcodes.INVOKESTATIC, SELF.replace('.', '/'), "add", "()V", false);
    }

    @Override
    public void visitCode() {
      super.visitCode();
      add();
    }

    @Override
    public void visitLabel(Label label) {
      passed.add(label);
      super.visitLabel(label);
    }

    @Override
    public void visitJumpInsn(int opcode, Label label) {
      if (passed.contains(label)) {
        add();
      }
      super.visitJumpInsn(opcode, label);
    }
  }
}
