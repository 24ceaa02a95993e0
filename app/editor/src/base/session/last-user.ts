/** The last signed-in user, for use offline. A small separate module because sign-out must be able to clear it. */
import type { DeviceUser, Sample } from "../contract/generated.ts";

export interface StoredUser extends Pick<DeviceUser, "account" | "name">, Partial<Record<keyof Pick<DeviceUser, "sample">, StoredSample | null>> {
  /** The people of samples that are gone. What they left on this device is the user's until sign-out. */
  former?: string[];
}

/** The signed-in user, as reported by every signed-in page. */
export type SignedInUser = StoredUser & Pick<DeviceUser, "teams">;

export interface StoredSample extends Pick<Sample, "team" | "is_private"> {
  /** Each has an account. */
  people: (Sample["people"][number] & { id: string })[];
}

/** Returns an account, and those of the sample people as whom it can or could continue. */
export function accountsOf(account: string): string[] {
  const user = lastUser();
  return user?.account === account ? [account, ...peopleOf(user.sample), ...(user.former ?? [])] : [account];
}

/** Returns the accounts as which the user can continue now. */
export function playableBy({ sample }: StoredUser): string[] {
  return sample?.is_private ? peopleOf(sample) : [];
}

function peopleOf(sample: StoredUser["sample"]): string[] {
  return sample?.people.map(({ id }) => id) ?? [];
}

/** Other tabs watch this key through `storage` events. */
export const USER_KEY = "here";

export function storeUser({ account, name, sample }: StoredUser): void {
  // Not who acts, which differs from tab to tab.
  const shared = sample ? { team: sample.team, people: sample.people, is_private: sample.is_private } : undefined;
  const former = accountsOf(account).filter((id) => id !== account && !peopleOf(sample).includes(id));
  try {
    localStorage.setItem(USER_KEY, JSON.stringify({ account, name, sample: shared, ...(former.length > 0 && { former }) }));
  } catch {
    // Without storage there are no offline copies either.
  }
}

export function clearUser(): void {
  try {
    localStorage.removeItem(USER_KEY);
  } catch {
    // Without storage there is nothing to clear.
  }
}

/** Returns the last user who signed in and has not signed out. */
export function lastUser(): StoredUser | null {
  try {
    const { account, name, sample, former } = JSON.parse(localStorage.getItem(USER_KEY) ?? "null") as Partial<StoredUser>;
    return typeof account === "string" && account !== "" ? { account, name: String(name ?? ""), ...(sample && { sample }), ...(former && { former }) } : null;
  } catch {
    return null;
  }
}
