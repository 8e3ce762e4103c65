namespace Ecom.Training.Tasks;

/// <summary>
/// Thrown when a run cannot succeed. The message explains why and what to do, and becomes the run's error.
/// </summary>
internal sealed class TrainingException : Exception
{
    public TrainingException(string message)
        : base(message)
    {
    }

    public TrainingException(string message, Exception inner)
        : base(message, inner)
    {
    }
}
