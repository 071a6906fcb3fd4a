package own;

/** Types of an application. In the program's own package, they would hide any imported type. */
public interface Types {
  sealed interface Request {}

  record Command(String word) implements Request {}

  record Query(String word) implements Request {}

  record Index(String word) {}

  record Indexed(int position) {}
}
