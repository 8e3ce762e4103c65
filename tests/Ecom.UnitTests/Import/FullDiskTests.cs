using Ecom.Cli.Import;
using Ecom.Cli.Infrastructure;
using Ecom.Import.Reading;

namespace Ecom.UnitTests.Import;

/// <summary>An import that runs out of disk space says what to do, and leaves no partial file.</summary>
public sealed class FullDiskTests : IDisposable
{
    /// <summary>A Linux device on which every write fails like a full disk.</summary>
    internal const string Full = "/dev/full";

    private const string Address = "http://127.0.0.1:1/";

    private readonly ShopFiles _files = new();

    private string States => Path.Combine(_files.Folder, "imports");

    public void Dispose() => _files.Dispose();

    [Fact]
    public void The_state_stays_as_it_was_saved_last()
    {
        var (state, path) = (new ImportState(Address, TimeSpan.Zero, null), Path.Combine(States, "state.json"));
        state.Save(path);
        var before = File.ReadAllText(path);
        File.CreateSymbolicLink(path + ".new", Full);

        var failure = Assert.Throws<SetupException>(() => (state with { ImportId = Guid.NewGuid() }).Save(path));

        Assert.Equal(
            $"{path} cannot be written: the disk is full. Free some space, then run the command again: "
                + "nothing counts twice.",
            failure.Message);
        Assert.Equal(before, File.ReadAllText(path));
        Assert.Equal([path], Directory.GetFiles(States));
    }

    [Fact]
    public void Rejected_lines_leave_the_earlier_file_and_may_go_elsewhere()
    {
        var history = _files.Read("InvoiceNo,StockCode,Description,Quantity,InvoiceDate,UnitPrice,CustomerID,Country\n"
            + "1,90001,Mug,1,2026-03-01 10:00,5.00,k,France\n");
        var path = _files.Write("rejected.csv", "earlier");
        File.CreateSymbolicLink(path + ".new", Full);

        var failure = Assert.Throws<SetupException>(
            () => RejectedFiles.Write(path, history.Tables[0], new Dictionary<int, string> { [2] = "no_rate" }));

        Assert.Contains(
            "Free some space or name another place with --rejected", failure.Message, StringComparison.Ordinal);
        Assert.Equal("earlier", File.ReadAllText(path));
        Assert.Equal([path], Directory.GetFiles(_files.Folder, "rejected.*"));
    }

    [Fact]
    public void Another_failure_is_not_called_a_full_disk()
    {
        var path = Path.Combine(_files.Write("a-file", ""), "state.json");

        var failure = Assert.Throws<SetupException>(() => AtomicFile.Replace(path, _ => { }));

        Assert.StartsWith($"{path} cannot be written (", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Closing_a_sort_does_not_hide_a_full_disk()
    {
        var failure = Assert.Throws<SetupException>(() =>
        {
            using var sort = new DiskSort<int>(
                (one, other) => one.CompareTo(other), (to, item) => to.Write(item), from => from.ReadInt32(), 1)
            {
                OpenPart = () => new FileStream(Full, FileMode.Open, FileAccess.Write, FileShare.ReadWrite),
            };
            sort.Add(1);
        });

        Assert.Contains("Set TMPDIR", failure.Message, StringComparison.Ordinal);
    }
}
