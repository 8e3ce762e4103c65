using System.Runtime.InteropServices;
using Ecom.Hosting.Jobs;

namespace Ecom.UnitTests.Hosting;

public sealed class IdleMemoryTests
{
    private const long MiB = 1024 * 1024;

    [Fact]
    public void Memory_is_collected_once_in_the_first_quiet_interval_after_a_load()
    {
        using var memory = new IdleMemory();

        // Start, load, load, quiet, quiet, a little over a long time, load, quiet.
        long[] allocated = [40, 540, 940, 941, 942, 946, 950, 1_500, 1_501];

        Assert.Equal([941, 1_501], allocated.Where(mebibytes => memory.IsDue(mebibytes * MiB)));
    }

    [Theory]
    [InlineData(128, 11)]
    [InlineData(1_024, 29)]
    [InlineData(4_096, 44)]
    [InlineData(8_192, 0)]
    public void Idle_allocations_are_collected_after_two_minutes_or_32_MiB(long kibibytes, int inAnHour)
    {
        using var memory = new IdleMemory();

        var collections = Enumerable.Range(0, 360).Count(interval => memory.IsDue(interval * kibibytes * 1024));

        Assert.Equal(inAnHour, collections);
    }

    [Fact]
    public void Freed_native_pages_between_used_ones_go_back_to_the_system()
    {
        const int Size = 64 * 1024;
        var blocks = Enumerable.Range(0, 400).Select(_ => Marshal.AllocHGlobal(Size)).ToList();
        blocks.ForEach(block => Marshal.WriteByte(block, Size / 2, 1));
        var freed = blocks.Where((_, index) => index % 2 == 0).ToList();
        freed.ForEach(Marshal.FreeHGlobal);

        IdleMemory.ReleaseNative();

        // Other threads may have taken some of them again.
        Assert.InRange(freed.Count(block => IsResident(block + (Size / 2))), 0, freed.Count / 2);
        blocks.Except(freed).ToList().ForEach(Marshal.FreeHGlobal);
    }

    // The highest bit of a page's entry says whether it is resident.
    private static bool IsResident(nint address)
    {
        using var pages = File.OpenHandle("/proc/self/pagemap");
        var entry = new byte[sizeof(long)];
        RandomAccess.Read(pages, entry, address / Environment.SystemPageSize * sizeof(long));
        return BitConverter.ToInt64(entry) < 0;
    }
}
