// Looks into props as the user wrote them.

/**
 * Returns the fields that the user wrote. An object literal has them directly. An instance of one
 * of our classes, such as `Auth`, keeps the arguments of its factory method in `_given`.
 */
export function readUserInput(value: object): object {
  if (value.constructor === Object) return value;
  return Object(value)._given ?? {};
}
