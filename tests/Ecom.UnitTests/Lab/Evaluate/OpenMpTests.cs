using System.Diagnostics;
using Ecom.Lab.Commands;

namespace Ecom.UnitTests.Lab.Evaluate;

[Trait("Category", "Slow")]
public sealed class OpenMpTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ecom-openmp-");

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public async Task LightGbm_does_not_spin_in_a_process_that_was_started_without_a_wait_policy()
    {
        var data = Path.Combine(_folder.FullName, "rows.csv");
        await File.WriteAllLinesAsync(data, ["x,y", .. Enumerable.Range(0, 400).Select(x => $"{x},{x >= 200}")]);
        var start = new ProcessStartInfo(
            "dotnet",
            [typeof(ClassifyCommand).Assembly.Location, "evaluate", "classify", "--data", data, "--label", "y"])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        start.Environment.Remove("OMP_WAIT_POLICY");
        start.Environment["OMP_DISPLAY_ENV"] = "verbose";

        // OpenMP prints its settings when it loads; the evaluation itself is not needed.
        using var process = Process.Start(start)!;
        string? line;
        do
        {
            line = await process.StandardError.ReadLineAsync();
        }
        while (line?.Contains("GOMP_SPINCOUNT", StringComparison.Ordinal) == false);
        process.Kill();
        await process.WaitForExitAsync();

        Assert.EndsWith("GOMP_SPINCOUNT = '0'", line, StringComparison.Ordinal);
    }
}
