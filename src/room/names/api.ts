/** A name that users choose: the result of `openRoomName` and `openUserName`. All methods also work apart from the object. */
export interface LiveName {
  /** The present name; '' if there is none, or while it loads. */
  snapshot(): string;
  /** Calls the listener with the name: at once, and after each change. Returns a function that ends this. */
  subscribe(listener: (name: string) => void): () => void;
  /** Changes the name; '' removes it. Rejects with a TypeError unless the name is text of at most 60 characters. */
  set(name: string): Promise<void>;
}
