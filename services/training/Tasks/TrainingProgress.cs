using System.Text.Json;

namespace Ecom.Training.Tasks;

/// <summary>Sends reports from a training process to its parent, one JSON line each.</summary>
/// <param name="output">The standard output of the process, or a stream in tests.</param>
internal sealed class TrainingProgress(Stream output)
{
    private readonly Lock _gate = new();

    /// <summary>Reports the progress of the run.</summary>
    /// <param name="share">The progress, from 0 to 1.</param>
    /// <param name="stage">The stage that is starting.</param>
    public void Report(double share, string stage) => Write(new TrainingReport { Progress = share, Stage = stage });

    /// <summary>Reports the predicted time and memory of the fits.</summary>
    public void ReportCost(IReadOnlyList<PredictedFit> predictions) =>
        Write(new TrainingReport { Predictions = predictions });

    /// <summary>Reports the results of the data checks.</summary>
    public void ReportChecks(IReadOnlyList<DataCheckResult> checks) =>
        Write(new TrainingReport { DataChecks = checks });

    /// <summary>Reports why the run failed.</summary>
    public void Fail(string error) => Write(new TrainingReport { Error = error });

    /// <summary>Reports the result of a successful run.</summary>
    public void Finish(TrainingResult result) => Write(new TrainingReport { Result = result });

    private void Write(TrainingReport report)
    {
        lock (_gate)
        {
            JsonSerializer.Serialize(output, report, JsonSerializerOptions.Web);
            output.WriteByte((byte)'\n');
            output.Flush();
        }
    }
}
