import { EditBar } from './edit-bar';
import { Starts } from './starts';

/** The open system while it is edited. */
export function Editor() {
  return (
    <>
      <EditBar />
      <Starts />
    </>
  );
}
