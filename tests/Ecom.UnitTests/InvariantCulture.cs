using System.Globalization;
using System.Runtime.CompilerServices;

namespace Ecom.UnitTests;

/// <summary>Gives the tests the culture that every program chooses when it starts.</summary>
internal static class InvariantCulture
{
    [ModuleInitializer]
    internal static void Choose() => CultureInfo.DefaultThreadCurrentCulture = CultureInfo.InvariantCulture;
}
