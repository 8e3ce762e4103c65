namespace Ecom.Shops.Cleaning;

/// <summary>Composes and decomposes Korean syllables, which Unicode defines by arithmetic instead of tables.</summary>
internal static class Hangul
{
    private const int HangulBase = 0xAC00;
    private const int LeadBase = 0x1100;
    private const int VowelBase = 0x1161;
    private const int TailBase = 0x11A7;
    private const int LeadCount = 19;
    private const int VowelCount = 21;
    private const int TailCount = 28;

    public static bool IsSyllable(int code) => code - HangulBase is >= 0 and < LeadCount * VowelCount * TailCount;

    /// <summary>Adds the letters of a syllable.</summary>
    public static void Decompose(int code, List<int> codes)
    {
        var syllable = code - HangulBase;
        codes.Add(LeadBase + (syllable / (VowelCount * TailCount)));
        codes.Add(VowelBase + (syllable % (VowelCount * TailCount) / TailCount));
        if (syllable % TailCount is var tail and > 0)
        {
            codes.Add(TailBase + tail);
        }
    }

    /// <summary>Returns the syllable composed of two code points, or null if they do not compose.</summary>
    public static int? Composite(int first, int second)
    {
        var lead = first - LeadBase;
        var vowel = second - VowelBase;
        if (lead is >= 0 and < LeadCount && vowel is >= 0 and < VowelCount)
        {
            return HangulBase + (((lead * VowelCount) + vowel) * TailCount);
        }

        var syllable = first - HangulBase;
        var tail = second - TailBase;
        if (syllable is >= 0 and < LeadCount * VowelCount * TailCount && syllable % TailCount == 0
            && tail is > 0 and < TailCount)
        {
            return first + tail;
        }

        return null;
    }
}
