using Ecom.Import.Events;
using Ecom.Import.Reading;
using Ecom.Import.Sending;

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
        var (state, path) = SavedState();
        var before = File.ReadAllText(path);
        File.CreateSymbolicLink(path + ".new", Full);
        state.Batches[0] = new Tally();

        var failure = Assert.Throws<SetupException>(state.Save);

        Assert.Equal(
            $"{path} cannot be written: the disk is full. Free some space, then run the command again: "
                + "nothing counts twice.",
            failure.Message);
        Assert.Equal(before, File.ReadAllText(path));
        Assert.Equal([path], Directory.GetFiles(States));
    }

    [Fact]
    public void The_import_stops_if_rejected_rows_or_sent_orders_cannot_be_recorded()
    {
        var (state, path) = SavedState();
        var sent = new SentOrders(States, Address);
        Assert.False(sent.Contains("1"));
        File.CreateSymbolicLink(Path.ChangeExtension(path, ".rejected"), Full);
        File.CreateSymbolicLink(Path.Combine(States, "sent"), Full);

        Action[] notes = [() => state.Reject(0, [(new SourceRow(0, 2), "no_rate")]), () => sent.Add([("1", 1UL)])];

        Assert.All(notes, note => Assert.Contains(
            "the disk is full", Assert.Throws<SetupException>(note).Message, StringComparison.Ordinal));
    }

    [Fact]
    public void A_partial_record_is_rolled_back()
    {
        using var file = new NearlyFull();
        file.WriteByte(1);

        Assert.Throws<IOException>(() => ImportFiles.Append(file, [2, 3]));

        Assert.Equal([1], file.ToArray());
    }

    [Fact]
    public void Rejected_lines_leave_the_earlier_file_and_may_go_elsewhere()
    {
        var history = _files.Read("InvoiceNo,StockCode,Description,Quantity,InvoiceDate,UnitPrice,CustomerID,Country\n"
            + "1,90001,Mug,1,2026-03-01 10:00,5.00,k,France\n");
        var path = _files.Write("rejected.csv", "earlier");
        File.CreateSymbolicLink(path + ".new", Full);

        var failure = Assert.Throws<SetupException>(
            () => RejectedFile.Write(path, history.Tables[0], new Dictionary<int, string> { [2] = "no_rate" }));

        Assert.Contains(
            "Free some space or name another place with --rejected", failure.Message, StringComparison.Ordinal);
        Assert.Equal("earlier", File.ReadAllText(path));
        Assert.Equal([path], Directory.GetFiles(_files.Folder, "rejected.*"));
    }

    [Fact]
    public void Another_failure_is_not_called_a_full_disk()
    {
        var path = Path.Combine(_files.Write("a-file", ""), "state.json");

        var failure = Assert.Throws<SetupException>(() => ImportFiles.Replace(path, _ => { }));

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

    private (ImportState State, string Path) SavedState()
    {
        var state = ImportState.Open(
            States, [_files.Write("shop.csv", "")], new ImportState { Address = Address, Shift = TimeSpan.Zero });
        state.Save();
        return (state, Assert.Single(Directory.GetFiles(States)));
    }

    /// <summary>A stream with room for only the first byte of a write.</summary>
    private sealed class NearlyFull : MemoryStream
    {
        public override void Write(ReadOnlySpan<byte> buffer)
        {
            WriteByte(buffer[0]);
            throw new IOException("No space left on device");
        }
    }
}
