// Stands in for MSBuild's type, so that the build's own task can be compiled into the tests.
namespace Microsoft.Build.Utilities;

/// <summary>The part of MSBuild's task type that our task needs.</summary>
public abstract class Task
{
    public abstract bool Execute();
}
