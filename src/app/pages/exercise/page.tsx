/** The page of coding exercises: their list, or one exercise. */
import { useLocation } from 'wouter';
import { exerciseOf } from '../../../exercises/shared/list';
import { ExercisePage } from './exercise';
import { ExerciseList } from './list';

export function CodePage() {
  const [path] = useLocation();
  const id = path.split('/')[2] ?? '';
  const exercise = exerciseOf(id);
  if (exercise) return <ExercisePage key={id} exercise={exercise} />;
  return (
    <ExerciseList problem={id && `There is no exercise called “${id.slice(0, 60)}”. Pick one of these.`} />
  );
}
