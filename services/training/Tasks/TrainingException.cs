namespace Ecom.Training.Tasks;

/// <summary>
/// Thrown when a run cannot succeed. The message explains why and what to do, and becomes the run's error.
/// </summary>
internal sealed class TrainingException(string message, Exception? inner = null) : Exception(message, inner);
